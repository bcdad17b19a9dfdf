# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-read-index
description: >
  The leader serves reads from its state after a majority has confirmed its leadership, and is repeatedly partitioned.
  Clients that can still reach the old leader get no stale values. With the mutant R59, they do.
system: {name: raft-kv, nodes: 5, options: {reads: read-index}}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, clients: 40, rate: 400/s}
faults:
  - partition: {target: {role: leader}}
    every: 4s
    for: 2s
heal: {at: 35s, converge-within: 3s}
goals: [leader-changed]

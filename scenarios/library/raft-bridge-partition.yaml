# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-bridge-partition
description: >
  Two halves of the servers cannot reach each other, and one server can reach both. Each half has a majority only
  together with this bridge, so the halves may disagree about the leader, but never about the log.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - partition: {shape: bridge}
    every: 10s
    for: 6s
heal: {at: 48s, converge-within: 5s}
goals: [leader-elected]

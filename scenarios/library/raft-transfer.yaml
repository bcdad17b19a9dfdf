# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-transfer
description: >
  An operator transfers the leadership from server to server, and some of the successors are partitioned. A transfer
  takes a round trip, whereas killing the leader costs an election timeout.
system: {name: raft-kv, nodes: 5}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 200/s}
faults:
  - transfer-leadership: {target: {mode: one}}
    every: 1s..2s
  - partition: {target: {mode: one}}
    every: 7s
    for: 2s
heal: {at: 35s, converge-within: 3s}
goals: [leader-changed]

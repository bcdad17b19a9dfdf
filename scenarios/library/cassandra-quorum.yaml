# yaml-language-server: $schema=../orrery-scenario.schema.json
name: cassandra-quorum
description: >
  The same cluster with correct clocks, while servers are partitioned and crash but keep their disks. With consistency
  level QUORUM, registers are linearizable. With ONE, reads are stale.
system: {like: cassandra-4.1, nodes: 6, options: {read-quorum: 2, write-quorum: 2}}
profile: aws-three-zones
duration: 40s
workload: {name: register, clients: 8, rate: 100/s, mix: {read: 1, write: 1}, keys: {count: 20}}
faults:
  - partition: {target: {mode: one}}
    every: 5s..8s
    for: 1s..4s
  - kill: {target: {mode: one}, restart-after: 1s..3s, disk: keep}
    every: 5s..9s
heal: {at: 32s, converge-within: 6s}

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: zookeeper-reads
description: >
  Each ZooKeeper server serves reads from its local state, which may be stale for up to 10 s on a partitioned server. No
  client sees an older state than it has seen before, even if it switches to another server.
system: {like: zookeeper-3.9, nodes: 5}
profile: aws-three-zones
duration: 60s
workload: {name: register, clients: 10, rate: 50/s, keys: {count: 5}}
faults:
  - partition: {target: {role: follower, mode: one}}
    at: 16s
    for: 8s
  - kill: {target: {role: leader}, restart-after: 15s}
    at: 28s

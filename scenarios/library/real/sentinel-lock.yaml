# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: sentinel-lock
description: >
  Real Redis with Sentinel grants a lock twice. A partition separates the primary from its replicas, and the Sentinels
  promote a replica. The old primary keeps serving the client on its side.
system:
  name: real-redis-lock
  servers: [r1, r2, r3, s1, s2, s3]
  resource: store
  options:
    topology: sentinel
    sentinel-config: sentinel down-after-milliseconds main 2000
    ttl: 5s
seed: 1
duration: 25s
workload: {name: critical-section, clients: 2, timeout: 15s, think: 100ms, options: {length: 3s}}
faults:
  - partition: {shape: groups, groups: [[r1, s1, c1, store], [r2, r3, s2, s3, c2, store]]}
    at: 12s
    for: 13s
checks: [mutual-exclusion]
expect: mutual-exclusion

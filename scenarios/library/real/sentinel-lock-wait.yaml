# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: sentinel-lock-wait
description: >
  The same failover, but each write waits for both replicas. The old primary can no longer grant the lock, and neither
  can the new one until the partition heals.
system:
  name: real-redis-lock
  servers: [r1, r2, r3, s1, s2, s3]
  resource: store
  options:
    topology: sentinel
    sentinel-config: sentinel down-after-milliseconds main 2000
    ttl: 5s
    wait: 2
seed: 1
duration: 25s
workload: {name: critical-section, clients: 2, timeout: 15s, think: 100ms, options: {length: 3s}}
faults:
  - partition: {shape: groups, groups: [[r1, s1, c1, store], [r2, r3, s2, s3, c2, store]]}
    at: 12s
    for: 13s
checks: [mutual-exclusion]

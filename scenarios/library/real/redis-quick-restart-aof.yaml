# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redis-quick-restart-aof
description: >
  The same restart, but the primary syncs each write to its append-only file, and recovers all data.
system:
  name: real-redis
  nodes: [r1, r2, r3, s1, s2, s3]
  options:
    topology: sentinel
    config: |
      appendonly yes
      appendfsync always
seed: 1
duration: 10s
workload: {name: register, clients: 4, rate: 50/s, keys: {count: 16}}
faults:
  - kill: {target: {role: primary}, disk: keep, restart-after: 500ms}
    at: 5s

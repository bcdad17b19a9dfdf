# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redis-quick-restart
description: >
  A real Redis primary without persistence restarts before the Sentinels detect its failure. It comes back empty, and
  its replicas copy the empty data set.
system:
  name: real-redis
  nodes: [r1, r2, r3, s1, s2, s3]
  options:
    topology: sentinel
    config: |
      save ""
seed: 1
duration: 10s
workload: {name: register, clients: 4, rate: 50/s, keys: {count: 16}}
faults:
  - kill: {target: {role: primary}, disk: keep, restart-after: 500ms}
    at: 5s
expect: linearizable

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: g0-dirty-write
description: >
  Two transactions write the same two keys (G0, dirty write). Their writes must not interleave. Every isolation level
  prevents this, because a write lock is held until the end.
system: {name: lock-db, nodes: 3}
duration: 4s
network: {latency: 500us..1500us}
workload:
  name: script
  clients: 3
  timeout: 6s
  options:
    steps: |
      c1 append x 1
      c2 append x 2
      c1 append y 1
      c1 commit
      c2 append y 2
      c2 commit
      c3 r x
      c3 r y
      c3 commit
checks: [serializable]

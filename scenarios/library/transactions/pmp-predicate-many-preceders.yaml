# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: pmp-predicate-many-preceders
description: >
  A transaction looks for rows between a and z twice, and the second time finds a row that another transaction has
  inserted (PMP, predicate-many-preceders). Repeatable-read allows it.
system: {name: lock-db, nodes: 3}
duration: 4s
network: {latency: 500us..1500us}
workload:
  name: script
  clients: 2
  timeout: 6s
  options:
    steps: |
      c1 rp a z
      c2 append b 1
      c2 commit
      c1 rp a z
      c1 commit
checks: [serializable]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: g1a-aborted-read
description: >
  A transaction reads what another one writes and then rolls back (G1a, aborted read). Only read-uncommitted allows it.
system: {name: lock-db, nodes: 3}
duration: 4s
network: {latency: 500us..1500us}
workload:
  name: script
  clients: 2
  timeout: 6s
  options:
    steps: |
      c1 append x 1
      c2 r x
      c1 abort
      c2 commit
checks: [serializable]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: otv-observed-transaction-vanishes
description: >
  A transaction sees another transaction's write to one key, but then misses its write to a second key (OTV, observed
  transaction vanishes). Only read-uncommitted allows it.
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
      c1 append y 1
      c2 append x 2
      c1 commit
      c3 r x
      c3 r y
      c2 append y 2
      c2 commit
      c3 commit
checks: [serializable]

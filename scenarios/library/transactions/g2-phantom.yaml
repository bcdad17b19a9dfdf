# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: g2-phantom
description: >
  Two transactions look for rows between a and z, find none, and each inserts one (G2, phantom). Only serializable
  prevents it, because the rows that would need locking do not exist yet.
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
      c2 rp a z
      c1 append b 1
      c2 append c 2
      c1 commit
      c2 commit
checks: [serializable]

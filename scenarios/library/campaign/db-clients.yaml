# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-clients
description: Part of the bug-finding campaign. Database clients keep crashing, and restart while their servers are still responding to them.
system: {name: lock-db, nodes: 2}
duration: 3s
network: {latency: {distribution: exponential, mean: 2ms}, duplicate: 10%}
workload: {name: list-append, clients: 4, rate: 200/s, timeout: 500ms, keys: {count: 3}}
faults:
  - kill: {target: {nodes: [c1, c2, c3], mode: one}, restart-after: 1ms..40ms}
    every: 50ms..200ms
heal: {at: 2s, converge-within: 900ms}

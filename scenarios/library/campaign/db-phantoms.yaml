# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-phantoms
description: Transactions read ranges of keys under the locks of a service whose servers restart from snapshots.
system: {name: lock-db, nodes: 5, options: {locks: service, lease: 200ms, checkpoint-every: 30}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 10%}
workload: {name: predicate, clients: 6, think: 30ms, timeout: 600ms}
faults:
  - kill: {target: {mode: one}, restart-after: 10ms..200ms}
    every: 200ms..500ms
  - pause: {target: {nodes: [n4, n5], mode: one}}
    every: 400ms..800ms
    for: 300ms
heal: {at: 1800ms, converge-within: 1100ms}
thresholds: {answered: {limit: "> 80%", from: 2300ms}}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-outage
description: Replicas stay down for a long time, while transactions release read locks immediately and detect deadlocks with probes.
system: {name: lock-db, nodes: 3, options: {replicas: 2, isolation: read-committed, deadlock: probes, resend: 30ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: list-append, clients: 6, think: 15ms, timeout: 600ms, keys: {count: 4}}
faults:
  - kill: {target: {mode: one}, restart-after: 100ms..400ms}
    every: 500ms..800ms
  - disk-read-error: {target: {mode: all}, percent: 50%}
    every: 400ms..800ms
    for: 200ms
  - disk-sync-error: {target: {mode: one}, percent: 30%}
    every: 400ms..800ms
    for: 100ms
heal: {at: 2s, converge-within: 900ms}
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-transactions
description: Clients read keys and ranges step by step, and commit only if they are unchanged, while leaders crash.
system: {name: raft-kv, nodes: 3, options: {client-retry: 100ms, snapshot-after: 40}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload:
  name: list-append
  clients: 6
  think: 20ms
  timeout: 500ms
  keys: {count: 12}
  options: {pause: 0s..20ms, rollbacks: 10, ranges: 30, max-steps: 3, appends-per-key: 2}
faults:
  - kill: {target: {role: leader}, restart-after: 1ms..100ms}
    every: 300ms..700ms
  - reorder: {percent: 5%, by: 20ms..300ms, peers: all}
    every: 300ms..600ms
    for: 200ms
heal: {at: 1800ms, converge-within: 1100ms}

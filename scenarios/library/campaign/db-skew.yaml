# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-skew
description: Pairs of clients withdraw from two accounts, each after reading both, while messages arrive after their transactions have ended.
system: {name: lock-db, nodes: 3, options: {detect-every: 50ms, resend: 50ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 2%}
clock: {skew: 5ms}
workload: {name: write-skew, clients: 8, rate: 200/s, timeout: 500ms}
faults:
  - reorder: {percent: 10%, by: 50ms..500ms, peers: all}
    every: 300ms..600ms
    for: 200ms
  - kill: {target: {mode: one}, restart-after: 1ms..100ms}
    every: 200ms..500ms
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 1ms..40ms}
    every: 100ms..300ms
heal: {at: 1800ms, converge-within: 1100ms}

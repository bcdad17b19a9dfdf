# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-redlock-errors
description: The stores sync their keys and the resource syncs its fencing tokens, under sync errors, read errors and power failures.
system: {name: redlock, servers: 3, options: {ttl: 500ms, durable: true, client-retry: 50ms, fencing: true, expiry-clock: monotonic, checks-lease: true}}
duration: 6s
network: {latency: 1ms..10ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..5ms}
workload: {name: critical-section, clients: 3, think: 20ms, timeout: 2s, options: {length: 10ms..100ms}}
faults:
  - disk-sync-error: {target: {mode: all}, percent: 50%}
    every: 500ms..900ms
    for: 300ms
  - disk-read-error: {target: {mode: all}, percent: 50%}
    every: 500ms..900ms
    for: 300ms
  - kill: {target: {nodes: [n1, n2, n3, n4], mode: one}, restart-after: 1ms..20ms}
    every: 100ms..400ms
heal: {at: 4s, converge-within: 1900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-maekawa-grid
description: Five peers, whose quorums are the rows and columns of an incomplete grid, on disks whose syncs fail.
system: {name: maekawa-lock, servers: 5, options: {retransmit: 100ms, client-retry: 50ms, checks-lease: true}}
duration: 6s
network: {latency: 1ms..20ms, loss: 2%, duplicate: 2%}
workload: {name: critical-section, clients: 5, think: 20ms, timeout: 20s, options: {patience: 10s}}
faults:
  - disk-sync-error: {target: {mode: all}, percent: 50%}
    at: 0s
    for: 2s
heal: {at: 2s, converge-within: 3900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-token-made-twice
description: >
  A planted bug: a peer that has waited for Suzuki and Kasami's token for a while creates a new one, although the old
  one still exists behind a partition (L14).
system: {name: suzuki-kasami-lock, servers: 5, options: {token-timeout: 1s, mutant: L14, checks-lease: true}}
seed: 0x1
duration: 30s
network: {latency: 1ms..10ms}
workload: {name: critical-section, clients: 5, timeout: 10s, think: 20ms}
faults:
  - partition: {shape: halves}
    every: 5s
    for: 3s
checks: [mutual-exclusion, deadlock-free]
expect: mutual-exclusion

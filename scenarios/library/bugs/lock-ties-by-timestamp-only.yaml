# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-ties-by-timestamp-only
description: >
  A planted bug: of two requests with the same timestamp, neither has precedence (L12). Peers that request the lock at
  the same time let each other in.
system: {name: ricart-agrawala-lock, servers: 5, options: {mutant: L12, checks-lease: true}}
seed: 0x1
duration: 10s
network: {latency: 1ms..10ms}
workload: {name: critical-section, clients: 5, think: 50ms}
checks: [mutual-exclusion, deadlock-free]
expect: mutual-exclusion

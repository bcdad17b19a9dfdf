# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-never-inquires
description: >
  A planted bug: Maekawa's voters never ask for their vote back (L13). Peers with overlapping quorums each hold one
  vote, and wait forever for the other's.
system: {name: maekawa-lock, servers: 7, options: {mutant: L13, checks-lease: true}}
seed: 0x1
duration: 30s
network: {latency: 1ms..10ms}
workload: {name: critical-section, clients: 7, timeout: 20s, think: 5ms, options: {patience: 10s}}
checks: [mutual-exclusion, mutual-exclusion-at-resource, deadlock-free]
expect: deadlock-free

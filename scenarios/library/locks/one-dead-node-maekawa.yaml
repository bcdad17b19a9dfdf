# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: one-dead-node-maekawa
description: >
  One of seven peers crashes, and it is in c3's quorum. c3 therefore waits forever and keeps the votes that it has. All
  other clients wait too, because any two quorums have a peer in common.
system: {name: maekawa-lock, servers: 7}
seed: 1
duration: 40s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 3, timeout: 5s, think: 20ms, options: {length: 10ms, patience: 10s}}
faults:
  - kill: {target: {nodes: [n6]}}
    at: 5s
checks: [mutual-exclusion, mutual-exclusion-at-resource, deadlock-free]
expect: deadlock-free

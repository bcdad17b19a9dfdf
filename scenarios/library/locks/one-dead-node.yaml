# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: one-dead-node
description: >
  One of five peers crashes, and no client can acquire the lock any more, because every request needs replies from all
  peers. The check reports the crashed node.
system: {name: ricart-agrawala-lock, servers: 5}
seed: 1
duration: 40s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 4, timeout: 20s, think: 20ms, options: {length: 10ms, patience: 10s}}
faults:
  - kill: {target: {nodes: [n5]}}
    at: 5s
checks: [mutual-exclusion, mutual-exclusion-at-resource, deadlock-free]
expect: deadlock-free

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: one-dead-node-left-out
description: >
  One of five peers crashes, and the others exclude it after two seconds without a response plus one lease.
system: {name: ricart-agrawala-lock, servers: 5, options: {lease: 1s, leave-out-after: 2s}}
seed: 1
duration: 20s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 4, timeout: 20s, think: 20ms, options: {length: 10ms}}
faults:
  - kill: {target: {nodes: [n5]}}
    at: 5s
goals: [peer-left-out]

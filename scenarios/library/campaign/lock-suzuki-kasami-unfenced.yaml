# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-suzuki-kasami-unfenced
description: >
  Clients share a token-based lock without fencing, while clients and servers crash. Clients write nothing, because a
  late write would be accepted.
system:
  name: suzuki-kasami-lock
  servers: 3
  options: {lease: 300ms, token-timeout: 150ms, client-retry: 50ms, checks-lease: true}
duration: 5s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 5, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, guards: nothing}}
faults:
  - kill: {target: {nodes: [n1, n2, n3], mode: one}, restart-after: 10ms..300ms}
    every: 600ms..1200ms
  - kill: {target: {nodes: [c1, c2, c3], mode: one}, restart-after: 10ms..500ms}
    every: 400ms..900ms
heal: {at: 3s, converge-within: 1900ms}

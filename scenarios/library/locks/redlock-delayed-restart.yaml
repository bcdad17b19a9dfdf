# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-delayed-restart
description: >
  Stores without durable keys stay unavailable for one ttl after a crash. No second client gets the lock, but during
  that time no client can get it at all.
system: {name: redlock, servers: 5, options: {ttl: 5s, delayed-restart: true}}
seed: 1
duration: 30s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 3, timeout: 5s, think: 50ms, options: {length: 2s}}
faults:
  - kill: {target: {nodes: [n1, n2, n3]}, restart-after: 50ms}
    when: {event: lock-acquired, after: 500ms, times: 3}

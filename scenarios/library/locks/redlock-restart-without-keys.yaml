# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-restart-without-keys
description: >
  A majority of Redlock's stores crashes and restarts immediately without its keys, and a second client gets the
  lock.
system: {name: redlock, servers: 5, options: {ttl: 5s}}
seed: 1
duration: 30s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 3, timeout: 5s, think: 50ms, options: {length: 2s}}
faults:
  - kill: {target: {nodes: [n1, n2, n3]}, restart-after: 50ms}
    when: {event: lock-acquired, after: 500ms, times: 3}
checks: [mutual-exclusion]
expect: mutual-exclusion

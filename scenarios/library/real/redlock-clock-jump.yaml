# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-clock-jump
description: >
  Redlock on five real Redis servers. The clock of one server jumps forward, its key expires early, and a second
  client gets a majority. locks/redlock-clock-jump is the same scenario on the model.
system: {name: real-redis-lock, servers: [r1, r2, r3, r4, r5], resource: store, options: {topology: redlock, store-timeout: 50ms}}
seed: 1
duration: 20s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 2, timeout: 5s, think: 100ms, options: {length: 2s}}
faults:
  - partition: {shape: groups, groups: [[c1, r1, r2, r3, store], [c2, r3, r4, r5, store]]}
    at: 0s
    for: 20s
  - clock-jump: {target: {nodes: [r3]}, by: 11s}
    when: {event: lock-acquired, after: 500ms}
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-clock-jump-fenced
description: >
  The same clock jump, but the resource issues fencing tokens and rejects the lower one, so no update is lost.
system: {name: real-redis-lock, servers: [r1, r2, r3, r4, r5], resource: store, options: {topology: redlock, store-timeout: 50ms, fencing: true}}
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
checks: [mutual-exclusion-at-resource]
goals: [write-refused]

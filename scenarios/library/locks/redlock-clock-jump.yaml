# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-clock-jump
description: >
  Kleppmann's first schedule: the clock of a Redlock store jumps, and two clients hold the lock. c1 acquires the
  stores A, B, C; the clock of C jumps, and its key expires; c2 acquires C, D, E. Both have a majority. This happens
  because Redis expires keys by the wall clock.
system: {name: redlock, servers: 5, options: {ttl: 10s}}
seed: 1
duration: 20s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 2, timeout: 5s, think: 100ms, options: {length: 2s}}
faults:
  - partition: {shape: groups, groups: [[c1, n1, n2, n3, n6], [c2, n3, n4, n5, n6]]}
    at: 0s
    for: 20s
  - clock-jump: {target: {nodes: [n3]}, by: 11s}
    when: {event: lock-acquired, after: 500ms}
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion

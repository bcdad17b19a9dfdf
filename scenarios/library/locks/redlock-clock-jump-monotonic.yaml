# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-clock-jump-monotonic
description: >
  The same clock jump, but the stores let keys expire by a monotonic clock, so mutual exclusion holds. The jump has
  no effect, which is the purpose of that setting.
system: {name: redlock, servers: 5, options: {ttl: 10s, expiry-clock: monotonic}}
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

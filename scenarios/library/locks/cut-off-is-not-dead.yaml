# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: cut-off-is-not-dead
description: >
  Peers exclude an unresponsive peer after two seconds plus one lease, and a partition lasts longer than that. Each side
  considers the other crashed, and two clients hold the lock simultaneously.
system: {name: lamport-lock, servers: 5, options: {lease: 1s, leave-out-after: 2s}}
seed: 1
duration: 20s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 5, timeout: 20s, think: 20ms, options: {length: 10ms}}
faults:
  - partition: {shape: groups, groups: [[n1, n2, c1, c2, n6], [n3, n4, n5, c3, c4, c5, n6]]}
    at: 5s
    for: 10s
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion

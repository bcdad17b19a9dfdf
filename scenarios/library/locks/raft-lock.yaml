# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-lock
description: >
  A fenced lock on Raft survives all faults that break the other locks: holders that pause past the end of their
  lease, crashed holders, delayed writes, crashes of leaders and minorities, partitions, and clock drift.
system: {name: raft-lock, servers: 5, options: {lease: 1s, fencing: true}}
seed: 1
duration: 60s
network: {latency: 1ms..5ms}
workload: {name: critical-section, clients: 4, timeout: 5s, think: 20ms, options: {length: 200ms}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 50ms, times: 3}
    for: 4s
  - clog: {target: {nodes: [c1, c2]}}
    at: 15s
    for: 3s
  - kill: {target: {nodes: [c3, c4], mode: one}, restart-after: 500ms}
    every: 7s
  - kill: {target: {nodes: [n1, n2, n3, n4, n5], mode: minority}, restart-after: 1s}
    every: 9s
  - partition: {shape: groups, groups: [[n1, n2, n6], [n3, n4, n5, n6]]}
    every: 11s
    for: 2s
  - clock-drift: {target: {nodes: [n1, n2, n3, n4, n5], mode: one}, by: 5000ppm}
    every: 5s
    for: 4s
heal: {at: 50s, converge-within: 5s}
goals: [lock-lost, leader-elected]

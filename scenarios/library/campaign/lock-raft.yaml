# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-raft
description: Holders of a fenced lock on Raft re-enter it, pause and crash, while its servers also crash.
system: {name: raft-lock, servers: 3, options: {lease: 500ms, client-retry: 50ms, fencing: true, reentrant: true, poll: 5ms, drift-bound-ppm: 20000, snapshot-after: 40, checks-lease: true}}
duration: 6s
network: {latency: 1ms..10ms, duplicate: 1%}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 3s, mix: {acquire: 3, try: 1}, options: {length: 10ms..700ms, reentry: true, extend: true}}
faults:
  - loss: {percent: 1%}
    at: 0s
    for: 4s
  - kill: {target: {nodes: [n1, n2, n3], mode: one}, restart-after: 10ms..300ms}
    every: 500ms..2s
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 10ms..800ms}
    every: 900ms..2s
  - pause: {target: {nodes: [c3, c4], mode: one}}
    every: 900ms..2s
    for: 700ms
heal: {at: 4s, converge-within: 1900ms}
thresholds: {lock-lost: {limit: "< 1", from: 5s}}

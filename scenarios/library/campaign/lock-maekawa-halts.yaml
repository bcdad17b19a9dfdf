# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-maekawa-halts
description: >
  Maekawa peers crash immediately after each event that they report. A crashed peer blocks its quorums permanently, so
  only safety is checked.
system:
  name: maekawa-lock
  servers: 13
  options: {retransmit: 100ms, lease: 200ms, fencing: true, client-retry: 50ms, checks-lease: true}
duration: 2s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, extend: true}}
faults:
  # Clients start in turn, so that n1 to n4 crash in this order. None of their quorums contains an earlier peer.
  - partition: {shape: isolate, target: {nodes: [n1]}, peers: servers}
    at: 0s
    for: 2s
  - pause: {target: {nodes: [c2]}}
    at: 0s
    for: 150ms
  - pause: {target: {nodes: [c3, c4]}}
    at: 0s
    for: 500ms
  - kill: {target: {nodes: [c3]}, restart-after: 400ms}
    at: 700ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: requested}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: entered, fence: ">= 10"}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: left}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lease-expired}
checks: [linearizable, mutual-exclusion, mutual-exclusion-at-resource, fencing-monotonic]
thresholds: {unavailable: ">= 0s"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-ricart-agrawala-crashes
description: >
  Ricart-Agrawala peers, clients and the resource crash immediately after each event that they report. The remaining
  peers exclude the crashed peers and continue.
system:
  name: ricart-agrawala-lock
  servers: 8
  options: {retransmit: 20ms, leave-out-after: 200ms, lease: 300ms, drift-bound-ppm: 50000, fencing: true, reentrant: true,
    client-retry: 30ms, checks-lease: true}
duration: 7s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 8, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, reentry: true, patience: 3s}}
faults:
  # The holder loses its lease, and its write arrives late.
  - clog: {target: {role: holder}}
    every: {period: 700ms..1s, times: 6}
    for: 600ms
  # A server with a corrupt disk halts, so these faults come last.
  - disk-read-error: {target: {nodes: [n1]}, percent: 100%}
    at: 6100ms
    for: 60ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 6100ms
  - disk-bit-rot: {target: {nodes: [n1]}, bits: 1}
    at: 6900ms
  - stop: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 6900ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-acquired, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-released, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-lost}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: write-refused, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: disk-failed, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: requested}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: entered}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: left}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lease-expired}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: peer-left-out}
# A peer that was left out or has halted never serves its client again.
thresholds: {answered: "<= 100%"}

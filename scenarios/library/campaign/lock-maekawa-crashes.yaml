# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-maekawa-crashes
description: >
  Clients of a Maekawa lock and the resource crash immediately after each event that they report.
system:
  name: maekawa-lock
  servers: 3
  options: {retransmit: 30ms, lease: 300ms, drift-bound-ppm: 50000, fencing: true, reentrant: true, client-retry: 30ms, checks-lease: true}
duration: 6s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, reentry: true, patience: 3s}}
faults:
  # The holder loses its lease, and its write arrives late.
  - clog: {target: {role: holder}}
    every: {period: 700ms..1s, times: 4}
    for: 600ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-acquired, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-released, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-lost}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: write-refused, times: 2}

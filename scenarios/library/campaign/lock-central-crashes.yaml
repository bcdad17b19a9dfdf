# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-central-crashes
description: >
  A lock server, its clients and the resource crash immediately after each event that they report.
system:
  name: central-lock
  servers: 1
  options: {lease: 300ms, drift-bound-ppm: 50000, fencing: true, reentrant: true, client-retry: 30ms, checks-lease: true}
duration: 6s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, reentry: true, patience: 3s}}
faults:
  # The holder loses its lease, and its write arrives late.
  - clog: {target: {role: holder}}
    every: {period: 700ms..1s, times: 4}
    for: 600ms
  - disk-read-error: {target: {nodes: [n1]}, percent: 100%}
    at: 5100ms
    for: 60ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 5100ms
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
    when: {event: lease-expired, times: 2}

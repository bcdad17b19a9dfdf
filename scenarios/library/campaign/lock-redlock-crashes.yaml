# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-redlock-crashes
description: >
  Redlock stores, clients and the resource crash immediately after each event that they report. A client needs four of
  five stores.
system:
  name: redlock
  servers: 5
  options: {ttl: 300ms, quorum: 4, retry-delay: 5ms..40ms, renewal-interval: 50ms, durable: true, fencing: true, reentrant: true,
    client-retry: 30ms, checks-lease: true}
duration: 6s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, reentry: true, patience: 3s}}
faults:
  # The holder loses its lease, and its write arrives late.
  - clog: {target: {role: holder}}
    every: {period: 700ms..1s, times: 4}
    for: 600ms
  - disk-sync-error: {target: {mode: one}, percent: 50%}
    every: 400ms..800ms
    for: 100ms
  # A server with a corrupt disk halts, so these faults come last.
  - disk-read-error: {target: {nodes: [n1]}, percent: 100%}
    at: 5100ms
    for: 60ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 5100ms
  - disk-bit-rot: {target: {nodes: [n1]}, bits: 1}
    at: 5900ms
  - stop: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 5900ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-acquired, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-released, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-lost}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: write-refused, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: disk-failed, times: 6}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged}

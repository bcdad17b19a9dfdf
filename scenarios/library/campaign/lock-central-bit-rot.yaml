# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-central-bit-rot
description: >
  A lock server restarts with a corrupt log, and crashes immediately after it has noticed that. It must halt instead of granting the lock.
system:
  name: central-lock
  servers: 1
  options: {lease: 300ms, drift-bound-ppm: 50000, fencing: true, client-retry: 30ms, checks-lease: true}
duration: 2s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 500ms, options: {length: 10ms..80ms}}
faults:
  - disk-bit-rot: {target: {nodes: [n1]}, bits: 1}
    at: 1s
  - stop: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 1s
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged}
thresholds: {unavailable: ">= 0s"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: holder-killed
description: >
  Clients crash permanently while they hold the lock. A crashed client blocks the lock for at most one lease.
system: {name: central-lock, servers: 1, options: {lease: 2s}}
seed: 1
duration: 30s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 6, think: 20ms, options: {length: 20ms, patience: 4s}}
faults:
  - kill: {target: {reporter: true}}
    when: {event: lock-acquired, after: 10ms, times: 4}
goals: [lease-expired]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-pauses
description: >
  Part of the bug-finding campaign: a lock server, and clients that pause for longer than their lease.
system: {name: central-lock, servers: 1, options: {lease: 500ms, client-retry: 50ms, checks-lease: true}}
duration: 12s
network: {latency: 1ms..20ms}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, options: {length: 10ms..200ms}}
faults:
  - pause: {target: {nodes: [c1, c2, c3, c4], mode: one}}
    every: 1100ms..2500ms
    for: 1s

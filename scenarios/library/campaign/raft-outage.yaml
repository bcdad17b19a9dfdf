# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-outage
description: >
  Part of the bug-finding campaign: three servers with slow disks that often lose power, during a write or at any time,
  on a network that loses, duplicates and reorders messages.
system:
  name: raft-kv
  nodes: 3
  options:
    election-timeout: 30ms..60ms
    heartbeat: 10ms
    max-entries: 4
    pre-vote: false
    client-retry: 60ms
    async-storage: true
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 20ms}, loss: 2%, duplicate: 5%}
disk: {sync: 1ms..15ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - kill: {target: {mode: one}, restart-after: 1ms..100ms, moment: unsynced-write}
    every: 50ms..400ms
  - kill: {target: {mode: all}, restart-after: 1ms..50ms}
    every: 500ms..1500ms
  - kill: {target: {role: leader}, restart-after: 1ms..200ms}
    every: 200ms..800ms
  - disk-slow: {target: {mode: one}, factor: 8}
    every: 500ms..900ms
    for: 100ms..450ms
heal: {at: 2500ms, core: random-quorum, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-joint
description: >
  Part of the bug-finding campaign: four servers, of which several join and leave simultaneously through joint
  configurations, while servers crash and are partitioned. Logs are compacted every few entries.
system:
  name: raft-kv
  nodes: 4
  options:
    election-timeout: 25ms..50ms
    heartbeat: 6ms
    max-entries: 2
    client-retry: 50ms
    check-quorum: true
    membership: joint
    snapshot-after: 4
duration: 4s
network: {latency: {distribution: lognormal, median: 2ms, p99: 20ms}, loss: 2%, duplicate: 2%}
disk: {sync: 500us..4ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 8ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - add-node: {}
    every: {period: 100ms..500ms, times: 5}
  - remove-node: {target: {mode: one}, leave-after: 1h}
    every: {period: 100ms..500ms, times: 5}
  - partition: {shape: halves}
    every: 100ms..300ms
    for: 20ms..95ms
  - kill: {target: {mode: one}, restart-after: 1ms..60ms}
    every: 60ms..250ms
# Changes continue after the heal, so a minimal majority chosen at that moment would not remain a majority.
heal: {at: 2500ms, converge-within: 1200ms}

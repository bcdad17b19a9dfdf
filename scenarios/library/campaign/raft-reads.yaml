# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-reads
description: >
  Part of the bug-finding campaign: three servers that serve reads from their state and compact their logs often, while
  leaders are partitioned from the other servers but not from clients, and processes crash. Each message has few
  entries.
system:
  name: raft-kv
  nodes: 3
  options:
    election-timeout: 20ms..45ms
    heartbeat: 8ms
    max-entries: 2
    pre-vote: false
    client-retry: 60ms
    reads: read-index
    snapshot-after: 5
    snapshot-chunk: 200
    apply-time: 0ms..4ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 25ms}, loss: 2%, duplicate: 5%}
disk: {sync: 1ms..8ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 160ms..250ms
    for: 20ms..150ms
  - kill: {target: {mode: one}, restart-after: 1ms..80ms}
    every: 100ms..400ms
# All links must heal: without pre-vote, two servers that can reach all others but not each other keep taking the
# leadership from each other.
heal: {at: 2s, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-churn
description: >
  Part of the bug-finding campaign: four servers whose membership keeps changing, one voter at a time, and whose leaders
  are partitioned just after their election. Many leaders start with a partly replicated change.
system:
  name: raft-kv
  nodes: 4
  options:
    election-timeout: 200ms..400ms
    heartbeat: 80ms
    max-entries: 4
    pre-vote: true
    check-quorum: true
    client-retry: 200ms
duration: 14s
network: {latency: {distribution: lognormal, median: 15ms, p99: 100ms}, loss: 2%, duplicate: 2%}
disk: {sync: 5ms..40ms}
workload: {name: register, clients: 2, think: {distribution: exponential, mean: 200ms}, keys: {count: 2}, timeout: 3s}
faults:
  - add-node: {}
    every: {period: 200ms..1s, times: 8}
  - remove-node: {target: {mode: one}, leave-after: 1h}
    every: {period: 200ms..1s, times: 8}
  - partition: {shape: isolate, target: {role: leader}}
    when: {event: leader-elected, after: 50ms, times: 100}
    for: 300ms..900ms
# Changes continue after the heal, so a minimal majority chosen at that moment would not remain a majority.
heal: {at: 9s, converge-within: 4s}

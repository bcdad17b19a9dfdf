# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-leavers
description: >
  Part of the bug-finding campaign: four distant servers that are replaced one voter at a time, while leaders are
  constantly partitioned. Removed servers keep running, unaware that they were removed.
system:
  name: raft-kv
  nodes: 4
  # Removed servers keep starting elections. With leader-stickiness, servers that hear from a leader ignore them.
  # check-quorum makes a leader without a majority step down, which stickiness would otherwise prevent.
  options:
    election-timeout: 200ms..400ms
    heartbeat: 50ms
    max-entries: 4
    pre-vote: false
    leader-stickiness: true
    check-quorum: true
    client-retry: 500ms
duration: 35s
network: {latency: {distribution: lognormal, median: 40ms, p99: 90ms}, loss: 1%, duplicate: 1%}
disk: {sync: 5ms..20ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 100ms}, keys: {count: 2}, timeout: 3s}
faults:
  - add-node: {}
    every: {period: 400ms..2500ms, times: 8}
  - remove-node: {target: {mode: one}, leave-after: 1h}
    every: {period: 400ms..2500ms, times: 8}
  - partition: {shape: isolate, target: {role: leader}}
    every: 600ms..1500ms
    for: 200ms..550ms
  - partition: {shape: halves}
    every: 1s..2500ms
    for: 200ms..900ms
# All links heal. Otherwise a server that can reach only a part of the core would start elections again and again without winning,
# and without pre-vote this could keep the others from winning for a long time.
heal: {at: 23s, converge-within: 6s}

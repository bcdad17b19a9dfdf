# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-islands
description: >
  Part of the bug-finding campaign: five servers under constantly changing partitions of every shape and direction,
  while leaders pause.
system:
  name: raft-kv
  nodes: 5
  options: {election-timeout: 30ms..60ms, heartbeat: 10ms, max-entries: 1, client-retry: 60ms}
duration: 5s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
nemesis: {profile: partitions, swarm: false, intensity: 80%}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 300ms..500ms
    for: 50ms..250ms
  - pause: {target: {role: leader}}
    every: 250ms..700ms
    for: 30ms..200ms
  - kill: {target: {mode: one}, restart-after: 10ms..200ms}
    every: 200ms..700ms
# A server that was partitioned throughout receives the whole log, one entry at a time: 360 entries, 6 ms each.
heal: {at: 2500ms, core: [n1, n2, n3, n4, n5], converge-within: 2400ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-exile
description: >
  Part of the bug-finding campaign: three servers whose leaders are partitioned, and which crash permanently one after
  another. The two that are healed at the end must recover by themselves from any state.
system:
  name: raft-kv
  nodes: 3
  options: {election-timeout: 15ms..35ms, heartbeat: 8ms, max-entries: 4, client-retry: 50ms, snapshot-after: 3}
duration: 2500ms
network: {latency: {distribution: lognormal, median: 3ms, p99: 40ms}, loss: 8%, duplicate: 2%}
disk: {sync: 500us..2ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 300ms..600ms
    for: 100ms..250ms
  - kill: {target: {mode: one}, restart-after: 5ms..100ms}
    every: 100ms..500ms
  - kill: {target: {role: leader}}
    every: 400ms..1200ms
heal: {at: 1500ms, core: random-quorum, converge-within: 900ms}

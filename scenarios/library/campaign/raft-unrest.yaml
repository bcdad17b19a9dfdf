# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-unrest
description: >
  Part of the bug-finding campaign: three servers and their clients whose messages are delayed, duplicated, reordered or
  lost, while processes crash and pause. Batches are small and elections frequent.
system:
  name: raft-kv
  nodes: 3
  options: {election-timeout: 20ms..40ms, heartbeat: 8ms, max-entries: 2, client-retry: 40ms}
duration: 4s
network: {latency: {distribution: lognormal, median: 2ms, p99: 40ms}, loss: 3%, duplicate: 10%}
disk: {sync: 500us..5ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
nemesis: {profile: network, swarm: true, intensity: 60%}
faults:
  - loss: {percent: 40%, peers: clients}
    every: 350ms..900ms
    for: 50ms..300ms
  - pause: {target: {mode: one}}
    every: 150ms..600ms
    for: 20ms..140ms
  - kill: {target: {mode: one}, restart-after: 1ms..100ms}
    every: 100ms..600ms
heal: {at: 2500ms, core: [n1, n2, n3], converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-storm
description: >
  Part of the bug-finding campaign: five servers under random faults of every kind, with a different mix for each seed.
  Each message has one entry, and elections are frequent.
system:
  name: raft-kv
  nodes: 5
  options: {election-timeout: 30ms..60ms, heartbeat: 10ms, max-entries: 1, pre-vote: false, client-retry: 60ms}
duration: 5s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 1ms..6ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
# No disk is corrupted, because a corrupt last record cannot be distinguished from an unfinished write.
nemesis: {profile: all, swarm: true, intensity: 70%, budget: {damaged: 0}}
# A leader that was partitioned before the heal has to send its whole log, one entry at a time: 200 entries, 10 ms each.
heal: {at: 2500ms, core: [n1, n2, n3, n4, n5], converge-within: 2s}

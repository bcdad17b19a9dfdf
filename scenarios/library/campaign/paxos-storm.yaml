# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-storm
description: Multi-Paxos with quorums of four and two servers, under random faults of every kind.
system:
  name: multi-paxos-kv
  nodes: 5
  options: {election-timeout: 30ms..60ms, heartbeat: 10ms, client-retry: 60ms, check-quorum: false, window: 8, phase-2-quorum: 2, snapshot-after: 30}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%, duplicate: 1%}
disk: {sync: 1ms..4ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
nemesis: {profile: all, swarm: true, intensity: 60%, budget: {damaged: 0}}
heal: {at: 2500ms, converge-within: 1400ms}

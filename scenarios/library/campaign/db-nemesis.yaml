# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-nemesis
description: A five-server Raft group with fast elections and leadership transfers, under random faults of every kind.
system: {name: raft-txn, nodes: 5, options: {group-size: 5, election-timeout: 80ms..160ms, heartbeat: 25ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 2%, duplicate: 2%}
workload: {name: list-append, clients: 4, rate: 50/s, timeout: 600ms, keys: {count: 8}}
faults:
  - transfer-leadership: {}
    every: 100ms..300ms
nemesis: {profile: all, swarm: false, intensity: 80%, budget: {damaged: 0}}
heal: {at: 1500ms, converge-within: 1400ms}

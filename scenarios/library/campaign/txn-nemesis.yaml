# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-nemesis
description: Transactions take their timestamps from one group, so that no clock matters, under random faults of every kind.
system: {name: raft-txn, nodes: 6, options: {time: oracle}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: list-append, clients: 4, rate: 50/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: all, swarm: false, intensity: 90%, budget: {damaged: 0}}
heal: {at: 2500ms, converge-within: 1400ms}

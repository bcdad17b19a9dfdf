# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-swarm
description: Raft groups commit transactions under random faults, with a few of all the fault kinds enabled at a time.
system: {name: raft-txn, nodes: 6}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 5, rate: 50/s, timeout: 900ms, keys: {count: 16, distribution: zipfian}}
# No disk is corrupted, because a corrupt last record cannot be distinguished from an unfinished write.
nemesis: {profile: all, swarm: true, intensity: 40%, budget: {damaged: 0}}
heal: {at: 2500ms, converge-within: 1200ms}

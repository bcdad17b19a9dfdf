# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-swarm
description: Raft groups commit transactions during a few kinds of faults at a time, of all that there are.
system: {name: raft-txn, nodes: 6}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 5, rate: 50/s, timeout: 900ms, keys: {count: 16, distribution: zipfian}}
# No disk is damaged, since a damaged last record cannot be distinguished from an unfinished write.
nemesis: {profile: all, swarm: true, intensity: 40%, budget: {damaged: 0}}
heal: {at: 2500ms, core: all, converge-within: 1200ms}

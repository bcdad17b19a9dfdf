# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-groups
description: The leaders of two Raft groups fail while they commit transactions on a few keys.
system: {name: raft-txn, nodes: 6, options: {checkpoint-every: 40}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: list-append, clients: 10, rate: 150/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

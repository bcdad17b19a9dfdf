# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-storm
description: Raft group leaders are partitioned most of the time, while many transactions compete for a few keys.
system: {name: raft-txn, nodes: 6, options: {deadlock: wait-die, resend: 50ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 5%, duplicate: 5%}
workload: {name: list-append, clients: 24, rate: 800/s, timeout: 900ms, keys: {count: 4}}
nemesis: {profile: network, swarm: true, intensity: 70%}
heal: {at: 2s, converge-within: 900ms}

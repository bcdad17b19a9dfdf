# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-losses
description: Servers in Raft groups fail permanently or transfer their leadership, while others wait for them.
system: {name: raft-txn, nodes: 6}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 12, rate: 300/s, timeout: 900ms, keys: {count: 16, distribution: zipfian}}
nemesis: {profile: membership, intensity: 70%}
heal: {at: 2500ms, converge-within: 1200ms}

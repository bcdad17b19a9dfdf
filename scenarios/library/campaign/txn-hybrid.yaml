# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-hybrid
description: Clocks differ as much as hybrid logical clocks allow, while leaders of two Raft groups fail.
system: {name: raft-txn, nodes: 6, options: {time: hybrid, clock-bound: 20ms}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
clock: {skew: 20ms}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

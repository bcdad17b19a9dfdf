# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-shared
description: Six Raft groups share five servers, which crash while they commit transactions on all of them.
system: {name: raft-txn, nodes: 5, options: {time: hybrid, groups: 6, clock-bound: 5ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
clock: {skew: 5ms}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 12}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 1500ms, converge-within: 1200ms}

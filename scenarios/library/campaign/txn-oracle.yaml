# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-oracle
description: The group that issues timestamps loses its leaders, whose clocks are off by seconds.
system: {name: raft-txn, nodes: 6, options: {time: oracle}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
clock: {skew: 2s}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-crashes
description: Servers crash and pause while transactions on a few keys wait for each other.
system: {name: lock-db, nodes: 3}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
disk: {write: 50us, sync: 1ms}
workload: {name: list-append, clients: 10, rate: 400/s, timeout: 600ms, keys: {count: 4}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-replicas
description: Reads go to either of a key's two replicas, while servers crash and compact their logs.
system: {name: lock-db, nodes: 3, options: {replicas: 2, checkpoint-every: 40}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
disk: {write: 50us, sync: 1ms}
workload: {name: list-append, clients: 10, rate: 400/s, timeout: 600ms, keys: {count: 4}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

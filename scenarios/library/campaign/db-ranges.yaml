# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-ranges
description: Pairs of clients look for two rows, and each inserts one if there is none, while servers crash and compact their logs.
system: {name: lock-db, nodes: 3, options: {lock-timeout: 60ms, checkpoint-every: 40}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%}
workload: {name: predicate, clients: 10, rate: 300/s, timeout: 600ms}
nemesis: {profile: crashes, intensity: 30%}
heal: {at: 1500ms, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-tables
description: Pairs of clients look for two rows, which locks all keys of a server, and each inserts one if there is none, while servers crash.
system: {name: lock-db, nodes: 3, options: {range-locks: table}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%}
workload: {name: predicate, clients: 8, rate: 100/s, timeout: 600ms}
nemesis: {profile: crashes, intensity: 30%}
heal: {at: 1500ms, converge-within: 1200ms}

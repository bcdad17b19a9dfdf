# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-partitions
description: Servers are partitioned from each other during two-phase commits.
system: {name: lock-db, nodes: 3, options: {deadlock: wound-wait}}
duration: 4s
network: {latency: {distribution: exponential, mean: 2ms}, loss: 2%}
workload: {name: list-append, clients: 10, rate: 400/s, timeout: 600ms, keys: {count: 4}}
nemesis: {profile: partitions, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

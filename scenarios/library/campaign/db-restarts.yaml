# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-restarts
description: Servers restart between the reads and the writes of a transaction, and messages to the lock service arrive twice.
system: {name: lock-db, nodes: 6, options: {locks: service, lease: 100ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, duplicate: 2%}
disk: {sync: 200us}
workload: {name: bank, clients: 4, rate: 100/s, timeout: 500ms}
faults:
  - kill: {target: {nodes: [n4, n5, n6], mode: one}, restart-after: 1ms}
    every: 20ms..60ms
heal: {at: 1500ms, converge-within: 1400ms}

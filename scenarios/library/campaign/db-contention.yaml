# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-contention
description: Many transactions compete for the same two keys, and a transaction waits only for younger ones.
system: {name: lock-db, nodes: 2, options: {deadlock: wait-die, lock-timeout: 30s}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 16, rate: 600/s, timeout: 1s, keys: {count: 2}}
faults:
  - kill: {target: {mode: one}, restart-after: 50ms}
    every: 300ms
heal: {at: 1500ms, converge-within: 1s}

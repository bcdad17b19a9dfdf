# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-deadlocks
description: Transactions on two keys wait for each other, and no timeout ends a deadlock.
system: {name: lock-db, nodes: 2, options: {deadlock: wait-die, lock-timeout: 30s}}
duration: 2s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 8, timeout: 20s, keys: {count: 2}}
faults:
  - pause: {target: {mode: one}}
    at: 100ms
    for: 50ms
heal: {at: 200ms, converge-within: 1s}

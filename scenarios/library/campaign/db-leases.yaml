# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-leases
description: Late messages outlast the leases of the lock service, and servers restart and forget the tokens that they have seen.
system: {name: lock-db, nodes: 7, options: {locks: service, lease: 30ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%}
disk: {sync: 500us..3ms}
workload: {name: rw-register, clients: 8, rate: 150/s, timeout: 500ms, options: {max-steps: 3}, keys: {count: 3}}
faults:
  - reorder: {percent: 15%, by: 20ms..100ms, peers: all}
    at: 0s
    for: 1800ms
  - kill: {target: {mode: one}, restart-after: 1ms..20ms}
    every: 100ms..300ms
heal: {at: 1800ms, converge-within: 1100ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-service
description: A replicated service holds the locks, and coordinators pause for longer than their leases.
system: {name: lock-db, nodes: 8, options: {locks: service, lease: 100ms}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%}
disk: {sync: 500us}
workload: {name: list-append, clients: 8, rate: 150/s, timeout: 2s, options: {max-steps: 2, reads: 30}, keys: {count: 2}}
faults:
  - pause: {target: {nodes: [n4]}}
    every: 700ms
    for: 500ms
heal: {at: 2500ms, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-moves
description: Servers join and leave before the keys have moved, and crash while they compact their journals on failing disks.
system:
  name: dynamo-kv
  nodes: 4
  options:
    vnodes: 4
    partitions: 8
    batch: 2
    compact-after: 1000
    replica-timeout: 40ms
    client-retry: 80ms
    client-rest: 1ms
    gossip-every: 30ms
    # A server compares its keys with one neighbour at a time, and must get through all of them within converge-within.
    anti-entropy-every: 50ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 5%}
disk: {sync: 500us..8ms}
workload: {name: mv-register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 24}, timeout: 300ms}
faults:
  - add-node: {}
    every: 5ms..500ms
  - remove-node: {leave-after: 1s}
    every: 5ms..600ms
  - kill: {target: {mode: minority}, restart-after: 1ms..30ms}
    every: 50ms..250ms
  - disk-sync-error: {target: {mode: one}, percent: 30%}
    every: 200ms..400ms
    for: 20ms..150ms
heal: {at: 2s, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-churn
description: >
  Part of the bug-finding campaign: a store on a hash ring whose servers join, leave and are replaced while others crash
  and are partitioned, on a network that loses, duplicates and reorders messages.
system:
  name: dynamo-kv
  nodes: 5
  options:
    vnodes: 8
    partitions: 16
    replica-timeout: 40ms
    client-retry: 80ms
    client-rest: 1ms
    gossip-every: 50ms
    anti-entropy-every: 100ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 4}, timeout: 300ms}
faults:
  - add-node: {}
    every: 300ms..900ms
  - remove-node: {leave-after: 300ms}
    every: 400ms..1s
  - kill: {target: {mode: one}, restart-after: 1ms..80ms}
    every: 100ms..300ms
  - partition: {shape: isolate}
    every: 210ms..450ms
    for: 20ms..150ms
heal: {at: 2s, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-weak
description: >
  Part of the bug-finding campaign: a store with R = W = 1 and rarely written keys. Reads may be stale, but no write
  may be lost as long as every disk survives.
system:
  name: dynamo-kv
  nodes: 4
  options: {read-quorum: 1, write-quorum: 1, vnodes: 8, partitions: 16, replica-timeout: 40ms, client-retry: 80ms, gossip-every: 50ms,
    anti-entropy-every: 200ms, tombstone-grace: 5m}
duration: 7s
network: {latency: 1ms..5ms}
workload: {name: mv-register, clients: 4, rate: 80/s, keys: {count: 200}, timeout: 300ms}
faults:
  - partition: {shape: isolate}
    every: 600ms..900ms
    for: 200ms..550ms
heal: {at: 3s, converge-within: 3500ms}

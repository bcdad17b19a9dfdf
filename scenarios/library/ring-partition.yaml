# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-partition
description: >
  Strict quorums under partitions. Clients that can reach two of a key's three owners continue, other requests are
  rejected, and no read misses an acknowledged write. Afterwards, Merkle trees reconcile the two sides.
system: {name: dynamo-kv, nodes: 6}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: mv-register, rate: 200/s, keys: {count: 200}}
faults:
  - partition: {shape: halves}
    every: 6s..8s
    for: 2s..4s
heal: {at: 30s, converge-within: 5s}

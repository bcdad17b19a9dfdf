# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-outage
description: >
  Part of the bug-finding campaign: a store with strict quorums whose servers crash and are partitioned. Clients delete
  about as often as they write, and tombstones are dropped as early as possible.
system:
  name: dynamo-kv
  nodes: 5
  options:
    vnodes: 8
    partitions: 16
    replica-timeout: 40ms
    client-retry: 80ms
    client-rest: 1ms
    anti-entropy-every: 50ms
    tombstone-grace: 500ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload:
  name: mv-register
  clients: 6
  think: {distribution: exponential, mean: 5ms}
  keys: {count: 4}
  mix: {read: 3, write: 2, delete: 1}
  timeout: 300ms
faults:
  - kill: {target: {mode: minority}, restart-after: 1ms..200ms}
    every: 100ms..400ms
  - partition: {shape: halves}
    every: 210ms..450ms
    for: 20ms..200ms
heal: {at: 2s, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-sloppy
description: >
  Part of the bug-finding campaign: a store with sloppy quorums and hinted handoff whose servers crash and are
  partitioned, several at a time.
system:
  name: dynamo-kv
  nodes: 6
  options:
    sloppy: true
    vnodes: 8
    partitions: 16
    replica-timeout: 20ms
    client-retry: 80ms
    client-rest: 1ms
    handoff-every: 50ms
    anti-entropy-every: 100ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 8}, timeout: 300ms}
faults:
  - kill: {target: {mode: minority}, restart-after: 50ms..400ms}
    every: 100ms..300ms
  - partition: {shape: halves}
    every: 310ms..500ms
    for: 50ms..300ms
heal: {at: 2s, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-storm
description: >
  Part of the bug-finding campaign: a file system whose servers crash, join and are partitioned, on a network that
  loses, duplicates and reorders messages.
system:
  name: ring-fs
  nodes: 8
  options:
    vnodes: 8
    block-timeout: 20ms
    block-heartbeat: 40ms
    dead-after: 250ms
    repair-every: 60ms
    client-retry: 80ms
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms}
faults:
  - kill: {target: {mode: one}, restart-after: 1ms..400ms}
    every: 100ms..300ms
  - partition: {shape: isolate}
    every: 210ms..450ms
    for: 20ms..150ms
  - add-node: {}
    every: 600ms..1200ms
heal: {at: 2s, converge-within: 1200ms}

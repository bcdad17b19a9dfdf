# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-churn
description: >
  Part of the bug-finding campaign: a file system with two replicas of each block, whose block servers keep joining and
  leaving, so that blocks move.
system:
  name: ring-fs
  nodes: 8
  options:
    copies: 2
    vnodes: 4
    block-timeout: 20ms
    block-heartbeat: 20ms
    dead-after: 200ms
    repair-every: 50ms
    client-retry: 80ms
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms}
faults:
  - add-node: {}
    every: 100ms..400ms
  - remove-node: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, leave-after: 600ms}
    every: 300ms..600ms
  - pause: {target: {mode: one}}
    every: 200ms..400ms
    for: 20ms..150ms
  - kill: {target: {mode: one}, restart-after: 1ms..50ms}
    every: 200ms..400ms
heal: {at: 2s, converge-within: 1200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-joins
description: >
  Part of the bug-finding campaign: a file system with two replicas of each block, where block servers join, so that
  blocks move. Some disks are slow, and occasionally one is lost.
system:
  name: ring-fs
  nodes: 6
  options:
    copies: 2
    vnodes: 4
    block-timeout: 20ms
    block-heartbeat: 20ms
    dead-after: 400ms
    repair-every: 20ms
    client-retry: 80ms
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms}
faults:
  - add-node: {}
    every: 100ms..300ms
  - kill: {target: {nodes: [n4, n5, n6], mode: one}, restart-after: 1ms..10ms, disk: wipe}
    every: 400ms..700ms
  - disk-slow: {target: {mode: minority}, factor: 20}
    every: 200ms..300ms
    for: 100ms..190ms
heal: {at: 2s, converge-within: 1200ms}

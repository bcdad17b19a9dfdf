# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-rot
description: >
  Part of the bug-finding campaign: a file system whose disks occasionally corrupt blocks, while servers crash and join,
  so that blocks are copied.
system:
  name: ring-fs
  nodes: 8
  options:
    vnodes: 8
    block-timeout: 10ms
    block-heartbeat: 40ms
    dead-after: 250ms
    repair-every: 40ms
    client-retry: 80ms
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms}
faults:
  - disk-bit-rot: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, bits: 40, file: blocks}
    every: 700ms..900ms
  - kill: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, restart-after: 1ms..50ms}
    every: 100ms..300ms
  - add-node: {}
    every: 500ms..900ms
heal: {at: 2s, converge-within: 1200ms}

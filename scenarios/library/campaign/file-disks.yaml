# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-disks
description: >
  Part of the bug-finding campaign: a file system whose block servers occasionally lose a disk, one at a time, while
  others crash and have read errors.
system:
  name: ring-fs
  nodes: 8
  options:
    vnodes: 8
    block-timeout: 20ms
    block-heartbeat: 40ms
    dead-after: 250ms
    repair-every: 40ms
    client-retry: 80ms
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms}
faults:
  - kill: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, restart-after: 1ms..50ms, disk: wipe}
    every: 900ms..1300ms
  - kill: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, restart-after: 1ms..50ms}
    every: 100ms..300ms
  - disk-read-error: {target: {nodes: [n4, n5, n6, n7, n8], mode: one}, percent: 50%}
    every: 300ms..600ms
    for: 50ms..200ms
heal: {at: 2s, converge-within: 1200ms}

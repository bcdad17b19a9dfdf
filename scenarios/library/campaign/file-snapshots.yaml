# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-snapshots
description: Metadata servers restart from snapshots while programs have files open, and the disks of block servers are full or cannot be read.
system:
  name: ring-fs
  nodes: 7
  options: {snapshot-after: 20, election-timeout: 80ms..160ms, heartbeat: 25ms, vnodes: 8, block-timeout: 20ms, block-heartbeat: 40ms, dead-after: 250ms,
    repair-every: 60ms, client-retry: 80ms}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: files, clients: 4, think: 10ms, timeout: 500ms, options: {programs: 20}}
faults:
  - kill: {target: {nodes: [n1, n2, n3], mode: one}, restart-after: 10ms..200ms}
    every: 250ms..500ms
  - disk-full: {target: {nodes: [n4, n5, n6, n7], mode: majority}}
    every: 400ms..800ms
    for: 100ms
  - disk-read-error: {target: {nodes: [n4, n5, n6, n7], mode: one}}
    every: 400ms..800ms
    for: 100ms
heal: {at: 1800ms, converge-within: 1100ms}
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

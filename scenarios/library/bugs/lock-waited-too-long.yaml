# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-waited-too-long
description: >
  A planted bug: a client that has waited for the lock takes it without checking whether its lease has expired
  meanwhile (L15), as etcd's locks did in 2019. A client that pauses while it waits loses its place in the queue, and
  enters together with the holder.
system: {name: raft-lease-lock, servers: 3, options: {lease: 1s, mutant: L15, checks-lease: true}}
seed: 0x1
duration: 30s
network: {latency: 1ms..5ms}
workload: {name: critical-section, clients: 4, timeout: 10s, think: 20ms, options: {length: 400ms}}
faults:
  - pause: {target: {nodes: [c1, c2, c3, c4], mode: one}}
    every: 5s
    for: 2s
checks: [mutual-exclusion]
expect: mutual-exclusion

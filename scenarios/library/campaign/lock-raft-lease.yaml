# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-raft-lease
description: >
  Part of the bug-finding campaign: leases on Raft, a resource that checks fencing tokens, servers that crash, and
  clients that pause and are partitioned.
system: {name: raft-lease-lock, servers: 3, options: {lease: 500ms, client-retry: 50ms, fencing: true, checks-lease: true}}
duration: 12s
network: {latency: 1ms..10ms, loss: 1%, duplicate: 1%}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 3s, options: {length: 10ms..200ms}}
faults:
  - kill: {target: {nodes: [n1, n2, n3], mode: one}, restart-after: 10ms..500ms}
    every: 1s..4s
  - clog: {target: {nodes: [c1, c2, c3, c4], mode: one}}
    every: 1100ms..2500ms
    for: 1s
  - pause: {target: {nodes: [c1, c2, c3, c4], mode: one}}
    every: 1300ms..3s
    for: 1s
heal: {at: 8s, core: [n1, n2, n3, n4], converge-within: 3s}

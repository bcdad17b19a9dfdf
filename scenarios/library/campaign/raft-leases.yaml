# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-leases
description: >
  Part of the bug-finding campaign: five servers whose leaders serve reads under leases and check their quorum, on links
  that fail in one direction, some of them permanently.
system:
  name: raft-kv
  nodes: 5
  options:
    election-timeout: 40ms..80ms
    heartbeat: 10ms
    client-retry: 60ms
    reads: lease
    lease: 30ms
    leader-stickiness: true
    check-quorum: true
    max-inflight: 4
    max-entries: 4
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
clock: {skew: 50ms, drift: 500ppm}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 10ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 260ms..600ms
    for: 50ms..250ms
  - partition: {shape: isolate, target: {role: leader}, direction: to}
    every: 500ms..900ms
    for: 150ms..480ms
  - pause: {target: {role: leader}}
    every: 200ms..700ms
    for: 20ms..150ms
heal: {at: 2500ms, core: random-quorum, converge-within: 1200ms}

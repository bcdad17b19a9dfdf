# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-lease-clocks-drift
description: >
  Clocks drift by much more than the bound that leases rely on. A leader with a slow clock keeps serving reads from its
  state after the others have elected a new leader.
system:
  name: raft-kv
  nodes: 5
  options: {reads: lease, leader-stickiness: true, lease: 145ms, clock-drift-bound: 10000}
seed: 0x2A
duration: 1m
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, clients: 40, rate: 400/s, mix: {read: 19, write: 1}}
faults:
  - clock-drift: {target: {role: leader}, by: -400000ppm}
    every: 2s
    for: 1s
  - partition: {target: {role: leader}}
    every: {period: 2s, first: 2100ms}
    for: 600ms
expect: lease-safety

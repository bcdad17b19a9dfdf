# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-lease-reads
description: >
  The leader serves reads under a lease, without sending a message, while clocks drift as much as the configured bound
  allows. A longer lease is rejected. If clocks drift more than that, lease-safety fails.
system:
  name: raft-kv
  nodes: 5
  options: {reads: lease, leader-stickiness: true, lease: 140ms, clock-drift-bound: 50000}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
clock: {skew: 1s, drift: 20000ppm}
workload: {name: register, rate: 200/s}
faults:
  - partition: {target: {role: leader}}
    every: 4s
    for: 2s
  - kill: {target: {mode: one}, restart-after: 10ms}
    every: 3s
heal: {at: 35s, converge-within: 3s}
goals: [leader-changed]

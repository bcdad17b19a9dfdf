# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-check-quorum
description: >
  The leader can send but not receive, so its followers keep following it although nothing is committed. With
  check-quorum, it steps down after an election timeout. Without it, all clients wait until the link is repaired.
system: {name: raft-kv, nodes: 5, options: {check-quorum: true}}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - partition: {target: {role: leader}, direction: to}
    every: {period: 10s, first: 4s}
    for: 6s
heal: {at: 35s, converge-within: 3s}
goals: [leader-changed, quorum-lost]
thresholds: {unavailable: "< 6s"}

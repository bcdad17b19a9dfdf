# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-pause
description: >
  The leader pauses for longer than an election takes, as in a long garbage collection. Then it continues where it
  stopped, while the others already follow a new leader.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - pause: {target: {role: leader}}
    every: 6s..9s
    for: 1s..3s
heal: {at: 48s, converge-within: 5s}
goals: [leader-changed]

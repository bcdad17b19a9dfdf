# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-crash-restart
description: >
  A server crashes every few seconds and restarts. Its process loses all memory, but its disk keeps everything, as
  when only the process dies.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - kill: {target: {mode: one}, restart-after: 1s..5s, disk: keep}
    every: 3s..6s
heal: {at: 48s, converge-within: 5s}
goals: [recovered, leader-changed]

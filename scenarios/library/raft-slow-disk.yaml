# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-slow-disk
description: >
  The leader's disk becomes fifty times as slow, then a follower's disk stalls for a while. A slow follower must not
  slow down the others; a leader that waits for its own disk, as in etcd, slows down all operations, which the latencies show.
system: {name: raft-kv, nodes: 5, options: {async-storage: false, group-commit: true}}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {write: 100us, sync: 1ms}
workload: {name: register, rate: 100/s}
faults:
  - disk-slow: {target: {role: leader}, factor: 50}
    at: 10s
    for: 8s
  - disk-stall: {target: {role: follower}}
    at: 25s
    for: 6s
heal: {at: 45s, converge-within: 5s}
goals: [leader-elected]

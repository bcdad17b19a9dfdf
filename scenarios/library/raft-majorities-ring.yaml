# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-majorities-ring
description: >
  Each server can reach a different majority, as in Jepsen's majorities-ring partition. A leader can exist, but without
  pre-vote, the servers that cannot reach it would keep forcing it to step down.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - partition: {shape: majorities-ring}
    every: 10s
    for: 6s
heal: {at: 48s, converge-within: 5s}
goals: [leader-elected]

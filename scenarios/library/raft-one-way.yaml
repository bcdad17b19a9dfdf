# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-one-way
description: >
  Links fail in one direction: first the leader can send but not receive, then the reverse. A leader that receives no
  responses must eventually step down, and a leader that cannot send must be replaced.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - partition: {target: {role: leader}, direction: to}
    every: {period: 16s, first: 4s}
    for: 5s
  - partition: {target: {role: leader}, direction: from}
    every: {period: 16s, first: 12s}
    for: 5s
heal: {at: 45s, converge-within: 5s}
goals: [leader-changed]

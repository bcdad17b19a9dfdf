# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-joint-change
description: >
  Three of five servers are replaced simultaneously through one joint configuration, which needs majorities of both the
  old and the new servers. With membership set to single, the same requests become six changes.
system: {name: raft-kv, nodes: 5, options: {membership: joint}}
duration: 10s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 200/s}
faults:
  - {add-node: {name: n6}, at: 2s}
  - {add-node: {name: n7}, at: 2s}
  - {add-node: {name: n8}, at: 2s}
  - {remove-node: {target: {nodes: [n1, n2, n3]}}, at: 2s}
heal: {at: 7s, converge-within: 2s}
goals: [joint-entered, joint-left, member-added, member-removed]

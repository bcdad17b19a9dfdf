# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-replace-all
description: >
  All five servers crash permanently, one after another, and are replaced while clients keep working. Each new server
  first receives the log and then becomes a voter, after which the crashed server is removed. In the end, none of the
  original servers is left.
system: {name: raft-kv, nodes: 5, options: {snapshot-after: 500}}
duration: 20s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 200/s}
faults:
  - {replace-node: {target: {nodes: [n1]}}, at: 2s}
  - {replace-node: {target: {nodes: [n2]}}, at: 5s}
  - {replace-node: {target: {nodes: [n3]}}, at: 8s}
  - {replace-node: {target: {nodes: [n4]}}, at: 11s}
  - {replace-node: {target: {nodes: [n5]}}, at: 14s}
heal: {at: 17s, converge-within: 2s}
goals: [member-added, member-removed, snapshot-installed]

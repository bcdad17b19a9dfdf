# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: check-quorum
description: >
  The leader can send but no longer receive. Its followers keep following it, and nothing is committed any more. With
  check-quorum set to true, it steps down after an election timeout, and another server is elected.
system: {name: raft-kv, nodes: 5, options: {check-quorum: false}}
duration: 6s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, clients: 8, rate: 100/s}
faults:
  - {transfer-leadership: {target: {nodes: [n1]}}, at: 1s}
  - {partition: {target: {nodes: [n1]}, direction: to}, at: 2s, for: 1s}
heal: {at: 2500ms, core: [n2, n3, n4, n5], converge-within: 2s}
expect: availability

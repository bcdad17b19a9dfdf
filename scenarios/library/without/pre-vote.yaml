# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: pre-vote
description: >
  Three of seven servers can send but no longer receive. They keep starting elections, and their ever higher terms force
  every leader of the other four to step down. With pre-vote set to true, they ask first and get no response. With
  leader-stickiness set to true, the others ignore them.
system: {name: raft-kv, nodes: 7, options: {pre-vote: false, leader-stickiness: false}}
duration: 12s
network: {latency: 50ms..60ms}
workload: {name: register, clients: 8, rate: 50/s}
faults:
  - {transfer-leadership: {target: {nodes: [n1]}}, at: 1s}
  - {partition: {target: {nodes: [n5]}, direction: to}, at: 2s, for: 2s}
  - {partition: {target: {nodes: [n6]}, direction: to}, at: 2s, for: 2s}
  - {partition: {target: {nodes: [n7]}, direction: to}, at: 2s, for: 2s}
heal: {at: 3s, core: [n1, n2, n3, n4], converge-within: 1500ms}
expect: availability

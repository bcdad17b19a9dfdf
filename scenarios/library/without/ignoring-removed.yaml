# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: ignoring-removed
description: >
  Four of seven servers were removed, but keep running, unaware of it. They receive no heartbeats, so they keep starting
  elections, and no leader lasts. With ignores-removed set to true, as recommended, the others ignore them.
system: {name: raft-kv, nodes: 7, options: {ignores-removed: false, pre-vote: false}}
seed: 0x2
duration: 12s
network: {latency: {distribution: lognormal, median: 30ms, p99: 50ms}}
workload: {name: register, clients: 8, rate: 50/s}
faults:
  - {remove-node: {target: {nodes: [n4, n5, n6, n7]}, leave-after: 1h}, at: 1s}
heal: {at: 6s, converge-within: 3s}
expect: availability

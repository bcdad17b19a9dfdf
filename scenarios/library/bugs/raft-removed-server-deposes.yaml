# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-removed-server-deposes
description: >
  A planted bug: servers that hear from their leader do not ignore candidates that were removed (dissertation §4.2.3).
  Four of seven servers are removed but keep running. They receive no heartbeats and keep starting new terms, so no
  leader lasts long enough to commit anything.
system: {name: raft-kv, nodes: 7, options: {mutant: R55, pre-vote: false}}
seed: 0x2
duration: 12s
network: {latency: {distribution: lognormal, median: 40ms, p99: 60ms}}
workload: {name: register, clients: 8, rate: 50/s}
faults:
  - {remove-node: {target: {nodes: [n4, n5, n6, n7]}, leave-after: 1h}, at: 1s}
heal: {at: 6s, converge-within: 3s}
expect: availability

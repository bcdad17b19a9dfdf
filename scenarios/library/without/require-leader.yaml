# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: require-leader
description: >
  An application uses a stale configuration for half a minute without any error. It watches a partitioned server, which
  keeps reporting that nothing has changed. With require-leader set to true, it switches to another server.
system: {name: raft-kv, nodes: 3}
seed: 0x1
duration: 30s
warm-up: 1s
workload: {name: watchers, clients: 6, rate: 12/s, keys: {count: 1}, options: {told-within: 2s}}
faults:
  - {partition: {shape: groups, groups: [[n1], [n2, n3]]}, at: 5s, for: 20s}
expect: told-in-time

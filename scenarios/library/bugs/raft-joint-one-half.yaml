# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-joint-one-half
description: >
  A planted bug: in a joint configuration, a majority of the new half decides alone (Raft §6). While four servers join a
  cluster of three, the old servers are partitioned from the new ones. The next leader of the old half then lacks
  entries that the new half has committed.
system: {name: raft-kv, nodes: 3, options: {mutant: R51, membership: joint}}
seed: 0x3
duration: 20s
network: {latency: {distribution: lognormal, median: 2ms, p99: 10ms}}
workload: {name: register, clients: 8, rate: 200/s}
faults:
  - {transfer-leadership: {target: {nodes: [n1]}}, at: 500ms}
  - {add-node: {name: n4}, at: 1s}
  - {add-node: {name: n5}, at: 1s}
  - {add-node: {name: n6}, at: 1s}
  - {add-node: {name: n7}, at: 1s}
  - {partition: {shape: groups, groups: [[n2, n3], [n1, n4, n5, n6, n7]]}, when: {event: learner-added}, for: 2s}
heal: {at: 15s, converge-within: 3s}
expect: leader-completeness

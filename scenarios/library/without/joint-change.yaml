# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: joint-change
description: >
  All five servers are replaced simultaneously, and their machines are shut down 270 ms later. Single-server changes
  have not finished by then, and no voter is left. With membership set to joint, one change replaces all of them.
system: {name: raft-kv, nodes: 5, options: {membership: single}}
duration: 9s
network: {latency: 18ms..22ms}
workload: {name: register, clients: 8, rate: 50/s}
faults:
  - {add-node: {name: n6}, at: 2s}
  - {add-node: {name: n7}, at: 2s}
  - {add-node: {name: n8}, at: 2s}
  - {add-node: {name: n9}, at: 2s}
  - {add-node: {name: n10}, at: 2s}
  - {remove-node: {target: {nodes: [n1, n2, n3, n4, n5]}, leave-after: 270ms}, at: 2s}
heal: {at: 4s, converge-within: 3s}
expect: availability

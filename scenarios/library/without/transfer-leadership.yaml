# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: transfer-leadership
description: >
  The leader's machine is shut down for maintenance, and no request succeeds until the other servers detect this two
  seconds later. If the leader had transferred its leadership first, clients would not have been affected.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 2s..4s, heartbeat: 200ms}}
duration: 16s
workload: {name: register, clients: 8, rate: 200/s}
faults:
  # Makes n1 the leader, whichever server was elected.
  - {transfer-leadership: {target: {nodes: [n1]}}, at: 8s}
  - {kill: {target: {nodes: [n1]}}, at: 11900ms}
heal: {at: 12s, core: [n2, n3, n4, n5], converge-within: 1s}
expect: availability

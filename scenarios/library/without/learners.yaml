# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: learners
description: >
  A fourth server is added, and one of the old servers crashes. Now three of four servers must store each entry. The new
  server has none yet, so no request succeeds until it has caught up. With learners set to true, it becomes a voter only
  after catching up.
system: {name: raft-kv, nodes: 3, options: {learners: false, max-entries: 8}}
duration: 16s
network: {latency: 10ms}
workload: {name: register, clients: 16, rate: 200/s}
faults:
  # Makes n1 the leader, whichever server was elected.
  - {transfer-leadership: {target: {nodes: [n1]}}, at: 7s}
  - {add-node: {name: n4}, at: 8s}
  - {kill: {target: {nodes: [n3]}}, at: 8500ms}
heal: {at: 9s, core: [n1, n2], converge-within: 1s}
expect: availability

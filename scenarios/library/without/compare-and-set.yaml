# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: compare-and-set
description: >
  A name service loses its addresses: a paused controller applies an old plan over a newer one, and another controller
  has deleted that plan as outdated. With cas in the mix, a controller detects that a newer plan is active.
system: {name: raft-kv, nodes: 3}
seed: 0x1
duration: 30s
warm-up: 1s
workload: {name: controllers, clients: 12, think: 300ms..700ms, mix: {read: 1, write: 1, delete: 1}}
faults:
  - {pause: {target: {nodes: [c2]}}, at: 15s, for: 8s}
checks: [plan-exists]
expect: plan-exists

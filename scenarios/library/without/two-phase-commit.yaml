# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: two-phase-commit
description: >
  Half a transfer: money leaves one account and never reaches the other, because the transaction commits on one server
  at a time and the second server has aborted in the meantime. With commit set to two-phase, all servers prepare first,
  and the total is preserved.
system: {name: lock-db, nodes: 3, options: {commit: one-phase, lock-timeout: 200ms}}
duration: 12s
workload: {name: bank, clients: 16, rate: 300/s, options: {accounts: 64}}
faults:
  - {partition: {shape: halves}, every: 2s, for: 1s}
heal: {at: 10s, converge-within: 2s}
expect: atomic-commitment

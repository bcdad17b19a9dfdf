# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-ranges
description: Transactions read ranges of keys at timestamps, while the servers of their groups restart from snapshots.
system: {name: raft-txn, nodes: 6, options: {time: hybrid, snapshot-after: 20}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: predicate, clients: 6, think: 30ms, timeout: 600ms}
faults:
  - kill: {target: {mode: one}, restart-after: 10ms..200ms}
    every: 200ms..500ms
  - disk-sync-error: {target: {mode: one}, percent: 30%}
    every: 400ms..800ms
    for: 100ms
heal: {at: 1800ms, converge-within: 1100ms}
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

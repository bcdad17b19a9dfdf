# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-registers
description: Transactions overwrite values instead of appending to lists, and ranges may gain keys while they are read.
system: {name: raft-txn, nodes: 6, options: {deadlock: wait-die, isolation: repeatable-read, checkpoint-every: 50, snapshot-after: 30}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 2%}
clock: {skew: 5ms}
workload: {name: rw-register, clients: 8, rate: 200/s, keys: {count: 4}, timeout: 500ms}
faults:
  - reorder: {percent: 10%, by: 50ms..500ms, peers: all}
    every: 300ms..600ms
    for: 200ms
  - kill: {target: {mode: one}, restart-after: 1ms..100ms}
    every: 200ms..500ms
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 1ms..40ms}
    every: 100ms..300ms
heal: {at: 1800ms, converge-within: 1100ms}

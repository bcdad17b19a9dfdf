# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-deletes
description: Clients delete most of what they write to many keys, so that tombstones are dropped while servers crash and partitions move in small batches.
system:
  name: dynamo-kv
  nodes: 4
  options: {vnodes: 8, partitions: 4, batch: 3, hints: true, tombstone-grace: 200ms, replica-timeout: 40ms, client-retry: 80ms, client-rest: 1ms,
    gossip-every: 50ms, handoff-every: 1s, anti-entropy-every: 50ms}
duration: 4s
network: {latency: 1ms..10ms, loss: 2%, duplicate: 2%}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 3, think: 10ms, keys: {count: 60}, mix: {read: 1, write: 1, delete: 1}, timeout: 300ms}
faults:
  - {remove-node: n1, at: 1200ms}
  - add-node: {}
    every: {period: 500ms..900ms, times: 2}
  - kill: {target: {mode: one}, restart-after: 1ms..300ms}
    every: 300ms..600ms
  - disk-sync-error: {target: {mode: one}, percent: 30%}
    every: 400ms..800ms
    for: 100ms
heal: {at: 2s, converge-within: 900ms}
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

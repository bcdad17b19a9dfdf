# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-errors
description: Disks are full, or their syncs and reads fail, while servers write snapshots and recover from crashes.
system:
  name: raft-kv
  nodes: 3
  options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms, snapshot-after: 5}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 2}, mix: {read: 4, write: 3, cas: 2, delete: 1}, timeout: 300ms}
faults:
  - disk-full: {target: {mode: one}}
    every: 200ms..500ms
    for: 5ms..50ms
  - disk-sync-error: {target: {mode: one}, percent: 30%}
    every: 200ms..400ms
    for: 20ms..150ms
  - disk-read-error: {target: {mode: one}, percent: 50%}
    every: 200ms..400ms
    for: 20ms..150ms
  - kill: {target: {mode: one}, restart-after: 1ms..100ms}
    every: 100ms..400ms
heal: {at: 1800ms, converge-within: 1100ms}
thresholds: {answered: {limit: "> 80%", from: 2300ms}}

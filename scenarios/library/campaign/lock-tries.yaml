# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-tries
description: Clients try to acquire and extend a lock with short leases on Raft, while their messages are delayed and servers restart from snapshots.
system: {name: raft-lease-lock, servers: 3, options: {lease: 200ms, client-retry: 50ms, fencing: true, snapshot-after: 20, checks-lease: true}}
duration: 6s
network: {latency: 1ms..10ms, duplicate: 1%}
workload: {name: critical-section, clients: 3, think: 20ms, timeout: 2s, mix: {acquire: 1, try: 1}, options: {length: 10ms..300ms, extend: true, guards: bank}}
faults:
  - loss: {percent: 1%}
    at: 0s
    for: 4s
  - kill: {target: {role: leader}, restart-after: 10ms..300ms}
    every: 800ms..2s
  - delay: {target: {nodes: [c1, c2, c3], mode: one}, by: 50ms..200ms}
    every: 400ms..800ms
    for: 350ms
heal: {at: 4s, converge-within: 1900ms}
thresholds: {lock-lost: {limit: "< 1", from: 4600ms}}

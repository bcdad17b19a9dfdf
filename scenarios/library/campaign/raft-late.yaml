# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-late
description: Messages from earlier terms reach servers that are leaders again, while leadership is transferred and clients crash.
system:
  name: raft-kv
  nodes: 5
  options: {election-timeout: 15ms..30ms, heartbeat: 5ms, max-entries: 4, check-quorum: true, client-retry: 20ms}
duration: 2s
network: {latency: {distribution: lognormal, median: 200us, p99: 1ms}, duplicate: 2%}
disk: {sync: 50us..200us}
workload: {name: register, clients: 8, rate: 1000/s, keys: {count: 2}, timeout: 30ms}
faults:
  - reorder: {percent: 30%, by: 50ms..400ms}
    at: 50ms
    for: 1450ms
  - partition: {shape: majority}
    every: 60ms..120ms
    for: 50ms
  - pause: {target: {role: follower}}
    every: 100ms..200ms
    for: 90ms
  - transfer-leadership: {target: {nodes: [n1]}}
    every: 80ms..150ms
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 1ms..20ms}
    every: 100ms..300ms
heal: {at: 1500ms, converge-within: 450ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-corruption
description: >
  Two of five servers crash immediately after they detect a corrupt log or snapshot. The others crash when their state
  outgrows the snapshot limit.
system:
  name: raft-kv
  nodes: 5
  options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms, snapshot-after: 20, snapshot-limit: 600}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 60}, timeout: 300ms}
faults:
  # One bit and a clean stop, because more bits or a torn write can make a corrupt last record look unfinished.
  - disk-bit-rot: {target: {nodes: [n4]}, bits: 1, file: raft-log}
    at: 1200ms
  - stop: {target: {nodes: [n4]}, restart-after: 1ms}
    at: 1200ms
  - disk-bit-rot: {target: {nodes: [n5]}, bits: 1, file: raft-snapshot}
    at: 1500ms
  - stop: {target: {nodes: [n5]}, restart-after: 1ms}
    at: 1500ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: snapshot-damaged, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: snapshot-too-large, times: 4}
# There is no heal, because a log cannot stay bounded once its snapshots exceed the limit.

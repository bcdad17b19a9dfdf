# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-rolling-restart
description: >
  An operator cleanly restarts all servers one after another, with a short break in between. Clients should barely be
  affected, and the threshold sets the limit.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - rolling: {down: 1s, pause: 3s}
    at: 5s
heal: {at: 40s, converge-within: 5s}
goals: [recovered]
thresholds: {unavailable: "< 5s"}

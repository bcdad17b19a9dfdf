# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-lossy-network
description: >
  The network constantly loses, duplicates, delays and corrupts messages. There are no partitions, so the system may
  slow down but must stay available.
system: {name: raft-kv, nodes: 5}
duration: 60s
network:
  latency: {distribution: pareto, min: 500us, alpha: 1.5}
  loss: 2%
  duplicate: 1%
workload: {name: register, rate: 100/s}
faults:
  - reorder: {percent: 20%, by: 1ms..50ms}
    at: 5s
  - corrupt: {percent: 2%}
    at: 5s
  - loss: {percent: 20%, correlation: 75%}
    every: 9s
    for: 3s
heal: {at: 48s, converge-within: 5s}
goals: [leader-elected]
thresholds: {unavailable: "< 20s"}

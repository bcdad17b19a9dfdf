# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-steady
description: >
  No faults. One leader is elected and stays the leader. The latency is one round trip plus one disk sync.
system: {name: raft-kv, nodes: 5}
duration: 30s
network: {latency: 500us..1500us}
workload: {name: register, rate: 200/s}
goals: [leader-elected]
thresholds: {op-latency.p99: "< 100ms", unavailable: "< 1s", failed: "< 1%"}

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: multi-paxos-flexible-quorums
description: >
  Two of five servers can choose a value, so electing a leader takes four (Flexible Paxos). With three servers down, the
  leader continues, whereas with majorities no request would succeed. The cost shows when the leader also crashes,
  because four servers are not available.
system:
  name: multi-paxos-kv
  nodes: 5
  options: {phase-2-quorum: 2}
duration: 40s
network: {latency: 500us..1500us}
workload: {name: register, rate: 100/s}
faults:
  - kill: {target: {role: follower, mode: fixed, value: 3}, restart-after: 10s}
    at: 5s
  - kill: {target: {role: leader}, restart-after: 1s}
    at: 25s
heal: {at: 30s, converge-within: 3s}
goals: [leader-elected]
thresholds: {unavailable: "< 3s"}

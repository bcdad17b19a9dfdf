# yaml-language-server: $schema=../orrery-scenario.schema.json
name: multi-paxos-snapshots
description: >
  The same as raft-snapshots, with Multi-Paxos. Chosen values are discarded every 200 instances, so after a long
  partition a server requests a snapshot, chunk by chunk, over a network that loses, duplicates and corrupts messages.
  It then requests the remaining instances.
system:
  name: multi-paxos-kv
  nodes: 5
  options: {snapshot-after: 200, snapshot-keep: 20, snapshot-chunk: 512}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 1%, duplicate: 1%}
workload: {name: register, rate: 100/s}
faults:
  - kill: {target: {nodes: [n2]}, disk: lose-unsynced, restart-after: 12s}
    at: 5s
  - partition: {target: {nodes: [n4]}}
    at: 20s
    for: 10s
  - kill: {target: {role: leader}, disk: lose-unsynced, restart-after: 1s}
    every: 9s
  - corrupt: {percent: 1%}
    at: 5s
heal: {at: 45s, converge-within: 5s}
goals: [snapshot-taken, snapshot-installed]
thresholds: {unavailable: "< 20s"}

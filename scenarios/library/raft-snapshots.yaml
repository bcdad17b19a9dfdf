# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-snapshots
description: >
  Logs are compacted every 200 entries, so a server receives a snapshot after a long partition. The snapshot is sent in
  64-byte chunks over a network that loses, duplicates and corrupts some of them. The server is partitioned during the
  transfer, then its leader crashes, and each time the transfer resumes where it stopped. With snapshot-after 0, logs
  only grow, and the server is sent every entry.
system:
  name: raft-kv
  nodes: 5
  options: {snapshot-after: 200, snapshot-keep: 20, snapshot-chunk: 64}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 1%, duplicate: 1%}
workload: {name: register, rate: 100/s, keys: {count: 400}}
faults:
  - kill: {target: {nodes: [n2]}, disk: lose-unsynced, restart-after: 12s}
    at: 5s
  - partition: {target: {nodes: [n2]}}
    at: 17200ms
    for: 300ms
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

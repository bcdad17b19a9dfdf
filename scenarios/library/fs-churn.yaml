# yaml-language-server: $schema=../orrery-scenario.schema.json
name: fs-churn
description: >
  Does a file system survive when servers crash, join, leave and lose their disks? Each block has three replicas. The
  report shows the load balance, how much data each change moves, and how long replicas were missing.
system: {name: ring-fs, nodes: 13}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: files, clients: 60, rate: 300/s, keys: {count: 60}}
faults:
  - kill: {target: {nodes: [n4]}, restart-after: 5s}
    at: 8s
  - add-node: {name: n14}
    at: 18s
  - remove-node: {target: {nodes: [n5]}, leave-after: 4s}
    at: 26s
  - kill: {target: {nodes: [n6]}, restart-after: 1s, disk: wipe}
    at: 34s
  - replace-node: {target: {nodes: [n7]}, name: n15}
    at: 42s
heal: {at: 50s, converge-within: 5s}

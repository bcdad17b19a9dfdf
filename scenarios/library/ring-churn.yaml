# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-churn
description: >
  The servers of a store on a hash ring crash, join, leave and are replaced, while clients read and write. The report
  compares each server's fraction of keys and requests with theory. It also shows which servers take over after a crash,
  how much data each change moves, and how long it takes until all owners have every key again.
system: {name: dynamo-kv, nodes: 10, options: {vnodes: 16}}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: mv-register, rate: 300/s, keys: {count: 2000}}
faults:
  - kill: {target: {nodes: [n4]}, restart-after: 4s}
    at: 8s
  - add-node: {name: n11}
    at: 16s
  - remove-node: {target: {nodes: [n2]}}
    at: 24s
  - replace-node: {target: {nodes: [n7]}, name: n12}
    at: 32s
  - kill: {target: {nodes: [n5]}, restart-after: 2s, disk: wipe}
    at: 40s
heal: {at: 48s, converge-within: 5s}
goals: [disk-lost, all-keys-fetched]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: db-exile
description: Raft group leaders are partitioned together with the leaders of other groups, which ask them for values that may be stale.
system: {name: raft-txn, nodes: 6}
duration: 5s
network: {latency: 300us..1ms}
workload: {name: list-append, clients: 24, rate: 800/s, timeout: 400ms, keys: {count: 8}, options: {reads: 70, max-steps: 2}}
faults:
  - partition: {shape: groups, groups: [[n1, n4], [n2, n3, n5, n6]]}
    at: 1s
    for: 600ms
  - partition: {shape: groups, groups: [[n2, n5], [n1, n3, n4, n6]]}
    at: 2s
    for: 600ms
  - partition: {shape: groups, groups: [[n3, n6], [n1, n2, n4, n5]]}
    at: 3s
    for: 600ms
heal: {at: 3700ms, converge-within: 1200ms}

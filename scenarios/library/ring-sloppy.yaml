# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-sloppy
description: >
  The partitions of ring-partition, with sloppy quorums. Other servers stand in for unresponsive owners, and deliver the
  writes to them later. More requests succeed, but some reads miss acknowledged writes.
system: {name: dynamo-kv, nodes: 6, options: {sloppy: true}}
duration: 40s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: mv-register, rate: 200/s, keys: {count: 200}}
faults:
  - partition: {shape: halves}
    every: 6s..8s
    for: 2s..4s
heal: {at: 30s, converge-within: 5s}

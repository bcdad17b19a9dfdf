# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-minority-partition
description: >
  Minorities of the servers are repeatedly partitioned. The majority continues. Requests that reach only the minority
  must be neither acknowledged nor silently lost.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - partition: {shape: majority}
    every: 8s..12s
    for: 5s
heal: {at: 48s, converge-within: 5s}
goals: [leader-changed]

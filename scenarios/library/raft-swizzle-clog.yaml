# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-swizzle-clog
description: >
  The links of random servers are clogged one after another, and released in a different order, as in FoundationDB's
  tests. All held messages arrive together, long after they were sent.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, rate: 100/s}
faults:
  - clog: {strategy: swizzle, stagger: 2s, target: {mode: majority}}
    every: 10s
    for: 3s
heal: {at: 48s, converge-within: 5s}
goals: [leader-changed]

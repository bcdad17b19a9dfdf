# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-vote-without-log-check
description: >
  A planted bug: a server votes for a candidate without comparing logs (Raft §5.4.1). A server that was partitioned and
  lacks committed entries can therefore win an election, and those entries are lost.
system: {name: raft-kv, nodes: 5, options: {mutant: R01, pre-vote: false}}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, clients: 8, rate: 100/s}
faults:
  - partition: {shape: majority}
    every: 5s..8s
    for: 3s
  - pause: {target: {role: leader}}
    every: 4s..7s
    for: 1s
expect: leader-completeness

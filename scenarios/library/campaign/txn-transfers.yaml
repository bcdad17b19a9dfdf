# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-transfers
description: Money is transferred between accounts while servers and clients crash, and messages arrive after their transactions have ended.
system: {name: raft-txn, nodes: 5, options: {time: oracle, group-size: 5, groups: 2}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 2%}
clock: {skew: 5ms}
workload: {name: bank, clients: 8, rate: 200/s, timeout: 500ms}
faults:
  - reorder: {percent: 10%, by: 50ms..500ms, peers: all}
    every: 300ms..600ms
    for: 200ms
  - kill: {target: {mode: one}, restart-after: 1ms..100ms}
    every: 200ms..500ms
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 1ms..40ms}
    every: 100ms..300ms
nemesis: {profile: all, swarm: true, intensity: 30%, budget: {damaged: 0}}
heal: {at: 1800ms, converge-within: 1100ms}

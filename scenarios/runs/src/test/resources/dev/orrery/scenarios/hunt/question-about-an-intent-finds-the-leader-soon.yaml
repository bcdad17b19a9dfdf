name: question-about-an-intent-finds-the-leader-soon
seed: 0xF6B4E
system: {name: raft-txn, options: {time: oracle, commit: parallel, groups: 2, group-size: 5}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 2%}
clock: {skew: 5ms}
workload: {name: bank, clients: 8, rate: 200/s, timeout: 500ms}
faults:
  - reorder: {percent: 10%, by: 50ms..500ms, peers: all}
    every: 300ms..600ms
    for: 200ms
  - kill: {restart-after: 1ms..100ms}
    every: 200ms..500ms
  - kill: {target: {nodes: [c1, c2], mode: one}, restart-after: 1ms..40ms}
    every: 100ms..300ms
  - transfer-leadership: {}
    every: {period: 76.757704ms..153.515408ms, first: 100.930421ms, times: 1}
nemesis: {budget: {damaged: 0}}
heal: {at: 1.8s, converge-within: 1.1s}

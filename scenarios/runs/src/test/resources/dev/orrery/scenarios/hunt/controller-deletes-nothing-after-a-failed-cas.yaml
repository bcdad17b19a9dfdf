name: controller-deletes-nothing-after-a-failed-cas
description: A controller loses the race to activate its plan. The winner's plan is older, and must not be cleaned up.
system: {name: raft-kv, nodes: 3, options: {election-timeout: 235ms..258.5ms, pre-vote: false, check-quorum: true, snapshot-after: 5, snapshot-keep: 3, snapshot-chunk: 60, async-storage: false, group-commit: true}}
seed: 0xD7
duration: 14s
network: {latency: 1ms..5ms, loss: 1%}
disk: {sync: 500us..3ms}
workload: {name: controllers, clients: 4, think: 20ms..200ms, mix: {read: 3, write: 12, cas: 1, delete: 5}}
faults:
  - slow: {target: {nodes: [c1, c2, c3, c4], mode: one}, factor: 10}
    every: {period: 282.282569ms..564.565138ms, first: 543.094645ms, times: 100}
    for: 110.787883ms
  - disk-slow: {target: {role: leader}, factor: 10}
    every: {period: 45.832912ms..91.665824ms, first: 87.651525ms, times: 68}
    for: 13.523513ms

name: replaced-leader-does-not-presume-an-abort
seed: 0x8B
system: {name: raft-txn, nodes: 6, options: {resend: 20ms}}
duration: 1s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 8, rate: 300/s, keys: {count: 200}}
faults:
  - {partition: {target: {nodes: [n1]}}, at: 500ms, for: 260ms}
checks: [atomic-commitment]

name: n01
system: {name: raft-kv, nodes: 3, options: {}}
duration: 3s
workload: {name: register, clients: 5, think: 30ms}
faults:
  - {partition: {target: leader}, at: 600ms, for: 800ms}
  - {kill: {target: {mode: all}, restart-after: 100ms}, at: 2s}
seed: 0

name: n06
system: {name: raft-kv, nodes: 3, options: {snapshot-after: 5}}
duration: 3s
workload: {name: register, clients: 5, think: 30ms, timeout: 3s, keys: {count: 2}}
faults:
  - {loss: {target: leader, percent: 50%, peers: clients, direction: from}, at: 900ms, for: 200ms}
  - {kill: {target: {mode: all}, restart-after: 100ms}, at: 1100ms}
seed: 0

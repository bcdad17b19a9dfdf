name: n02
system: {name: raft-kv, nodes: 3, options: {snapshot-after: 20}}
duration: 3s
workload: {name: register, clients: 5, think: 30ms, keys: {count: 30}, mix: {read: 20, write: 50, delete: 30}}
faults:
  - {partition: {target: follower}, at: 1s, for: 1s}
seed: 0

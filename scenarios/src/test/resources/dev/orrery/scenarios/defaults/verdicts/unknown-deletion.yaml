name: unknown-deletion
system: {name: dynamo-kv, nodes: 1, options: {replicas: 1, read-quorum: 1, write-quorum: 1, conflicts: server-clock, read-first: false}}
duration: 30s
workload: {name: mv-register, clients: 12, rate: 40/s, keys: 1, mix: {read: 1, write: 3, delete: 1}}
faults:
  - {remove-node: {target: n1, leave-after: 0s}, at: 29990ms}
  - {kill: {target: n1, restart-after: 1s}, at: 1s}
expect: no-lost-writes
seed: 0

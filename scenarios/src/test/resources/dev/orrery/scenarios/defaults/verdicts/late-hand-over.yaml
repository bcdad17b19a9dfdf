name: late-hand-over
system: {name: dynamo-kv, nodes: 4, options: {read-quorum: 1, tombstone-grace: 1s}}
duration: 16s
workload: {name: mv-register, clients: 4, rate: 60/s, keys: 100, mix: {read: 1, write: 1, delete: 1}}
faults:
  - {kill: {target: n3, restart-after: 10s}, at: 3s}
  - {remove-node: {target: n3, leave-after: 100s}, at: 4s}

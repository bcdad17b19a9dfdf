name: unfetched-keys
system: {name: dynamo-kv, nodes: 3, options: {replicas: 1, sloppy: true, read-quorum: 1, write-quorum: 1, bootstrap: false}}
duration: 6s
workload: {name: mv-register, clients: 2, rate: 60/s, keys: 200, mix: {read: 1, write: 1}}
faults:
  - {add-node: {}, at: 3s}
expect: no-lost-writes

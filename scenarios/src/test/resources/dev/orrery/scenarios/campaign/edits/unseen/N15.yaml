name: n15
system: {name: dynamo-kv, nodes: 3, options: {partitions: 16, batch: 2}}
duration: 2s
workload: {name: mv-register, clients: 5, think: 10ms, keys: {count: 50}}
faults:
  - {add-node: {}, at: 800ms}
  - {add-node: {}, at: 900ms}
  - {add-node: {}, at: 1s}
seed: 1

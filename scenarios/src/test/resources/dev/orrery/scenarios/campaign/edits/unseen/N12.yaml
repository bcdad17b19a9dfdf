name: n12
system: {name: dynamo-kv, nodes: 3, options: {partitions: 16, }}
duration: 3s
workload: {name: mv-register, clients: 5, think: 20ms}
faults:
  - {kill: {target: {mode: all}, restart-after: 50ms}, every: {period: 1500ms, first: 200ms}}
seed: 0

name: n14
system: {name: dynamo-kv, nodes: 3, options: {partitions: 16, }}
duration: 2s
workload: {name: mv-register, clients: 5, think: 20ms}
faults:
  - {partition: {target: n3}, at: 200ms, for: 1500ms}
  - {kill: {target: n1, restart-after: 50ms}, every: 400ms}
seed: 0

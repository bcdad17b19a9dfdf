name: lost-removal
system: {name: dynamo-kv, nodes: 5}
duration: 30s
workload: {name: mv-register, rate: 50/s, keys: 100}
faults:
  - {partition: {target: n1}, at: 2s, for: 5s}
  - {remove-node: {target: n1}, at: 3s}
  - {kill: {target: n3}, at: 12s}
heal: {at: 15s, core: [n2, n4, n5]}
seed: 1

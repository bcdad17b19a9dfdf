name: dropped-copy
system: {name: dynamo-kv, nodes: 4, options: {r: 1, w: 1}}
duration: 20s
workload: {name: mv-register, rate: 50/s, keys: 1000}
faults:
  - {partition: {target: n2}, at: 2s, for: 6s}
  - {add-node: {}, at: 6s}
heal: {at: 10s}
seed: 1

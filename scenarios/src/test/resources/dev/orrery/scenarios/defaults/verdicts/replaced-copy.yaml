name: replaced-copy
system: {name: dynamo-kv, nodes: 5, options: {r: 1, w: 1}}
duration: 20s
workload: {name: mv-register, rate: 50/s, keys: 1000}
faults:
  - {partition: {target: n2}, at: 2s, for: 5s}
  - {replace-node: {target: n2}, at: 6s}
expect: no-lost-writes

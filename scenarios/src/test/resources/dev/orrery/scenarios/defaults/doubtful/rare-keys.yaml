name: rare-keys
system: {name: dynamo-kv, nodes: 5}
duration: 20s
workload: {name: mv-register, rate: 30/s, keys: 1000}
faults: [{kill: [n1, n2], at: 6s}]

name: crash-during-the-first-boot-loses-no-disk
seed: 0x3FF
system: {name: dynamo-kv, nodes: 3}
duration: 1s
workload: {name: mv-register, clients: 1, rate: 20/s}
faults: [{kill: {target: {nodes: [n1, n3]}}, at: 1ms}]
heal: {at: 100ms, converge-within: 800ms}

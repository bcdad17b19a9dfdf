name: replaced-blocks
system: {name: ring-fs, nodes: 6}
seed: 0x1
duration: 20s
workload: {name: files, clients: 2, rate: 10/s, mix: {list: 1}, keys: {count: 1}, operations: [{client: c1, f: create, key: 3, value: /f, at: 1s}, {client: c1, f: append, key: 3, value: [/f, 7, 1000000], at: 2s}]}
faults: [{replace-node: {target: {nodes: [n4]}}, at: 5s},{replace-node: {target: {nodes: [n5]}}, at: 5s},{replace-node: {target: {nodes: [n6]}}, at: 5s}]
expect: no-lost-file

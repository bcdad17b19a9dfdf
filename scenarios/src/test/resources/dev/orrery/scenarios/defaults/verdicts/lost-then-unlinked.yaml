name: lost-then-unlinked
system: {name: ring-fs, nodes: 6}
seed: 0x1
duration: 20s
workload: {name: files, clients: 2, rate: 10/s, mix: {list: 1}, keys: {count: 1}, operations: [{client: c1, f: create, key: 3, value: /f, at: 1s}, {client: c1, f: append, key: 3, value: [/f, 7, 1000000], at: 2s}, {client: c1, f: unlink, key: 3, value: /f, at: 15s}, {client: c1, f: create, key: 3, value: /g, at: 16s}, {client: c1, f: append, key: 3, value: [/g, 8, 1000], at: 17s}]}
faults: [{kill: {target: {nodes: [n4,n5,n6]}, disk: wipe, restart-after: 100ms}, at: 5s}]
heal: {at: 6s, converge-within: 3s}
expect: no-lost-file

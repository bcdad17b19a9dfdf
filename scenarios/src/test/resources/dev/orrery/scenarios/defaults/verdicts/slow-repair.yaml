name: slow-repair
system: {name: ring-fs, nodes: 6, options: {repair-every: 200s}}
seed: 0x1
duration: 30s
workload: {name: files, clients: 2, rate: 10/s, mix: {list: 1}, keys: {count: 1}, operations: [{client: c1, f: create, key: 3, value: /f, at: 1s}, {client: c1, f: append, key: 3, value: [/f, 7, 1000000], at: 2s}]}
faults: [{kill: {target: {nodes: [n4]}, disk: wipe, restart-after: 100ms}, at: 5s}]
heal: {at: 6s, converge-within: 3s}
expect: copies-restored

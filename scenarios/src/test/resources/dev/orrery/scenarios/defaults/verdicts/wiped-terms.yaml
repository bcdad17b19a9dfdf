name: wiped-terms
system: {name: primary-copy, nodes: 3}
seed: 0x1
duration: 40s
workload: {name: register, clients: 3, rate: 30/s, mix: {read: 1}, keys: 1, operations: [{client: c1, f: write, key: 3, value: 7, at: 1s}]}
faults: [{kill: {target: {nodes: [n1]}, disk: keep, restart-after: 100ms}, at: 2s},{kill: {target: {nodes: [n1,n2,n3]}, disk: wipe, restart-after: 100ms}, at: 16s}]
expect: no-confirmed-write-lost

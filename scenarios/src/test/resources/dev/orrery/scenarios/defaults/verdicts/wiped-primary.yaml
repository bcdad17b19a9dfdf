name: wiped-primary
system: {name: primary-copy, nodes: 3}
seed: 0x1
duration: 20s
workload: {name: register, clients: 3, rate: 30/s}
faults: [{kill: {target: {nodes: [n1]}, disk: keep, restart-after: 100ms}, at: 2s},{partition: {target: {role: primary}}, at: 16s},{kill: {target: {role: primary}, disk: wipe, restart-after: 100ms}, at: 18s}]
checks: [no-confirmed-write-lost]
expect: no-confirmed-write-lost

name: dead-clients
system: {name: multi-paxos-kv, nodes: 3}
duration: 10s
workload: {name: register, clients: 2, rate: 20/s}
faults: [{kill: [c1, c2], at: 2s}, {kill: [n1, n2], at: 4s}]

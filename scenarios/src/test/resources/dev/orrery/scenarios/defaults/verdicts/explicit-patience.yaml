name: explicit-patience
system: {name: redlock, servers: 3, options: {ttl: 2s}}
duration: 60s
workload: {name: critical-section, clients: 3, options: {length: 100ms, patience: 10s}}
faults: [{kill: {target: [n1, n2], restart-after: 12s}, at: 5s}]
expect: deadlock-free

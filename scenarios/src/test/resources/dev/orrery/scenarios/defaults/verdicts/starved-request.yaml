name: starved-request
system: {name: redlock, servers: 2}
seed: 0x1
duration: 10s
workload: {name: critical-section, clients: 3, timeout: 60s, options: {most-bypasses: 50}}
faults: [{partition: {target: {nodes: [c1]}}, at: 0s}]
expect: bounded-bypass

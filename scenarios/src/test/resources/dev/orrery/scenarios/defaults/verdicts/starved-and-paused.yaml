name: starved-and-paused
system: {name: redlock, servers: 2}
seed: 0x1
duration: 10s
workload: {name: critical-section, clients: 3, timeout: 60s, options: {most-bypasses: 50}}
faults: [{partition: {target: {nodes: [c1]}}, at: 0s}, {pause: {target: c1}, at: 1s, for: 100ms}]
expect: bounded-bypass

name: n10
system: {name: central-lock, servers: 1, options: {fencing: true, lease: 1s, checks-lease: true}}
duration: 3s
workload: {name: critical-section, clients: 3, think: 10ms, timeout: 4s, options: {length: 2s}}
faults:
  - {kill: {target: n1, restart-after: 50ms}, at: 400ms}
seed: 0

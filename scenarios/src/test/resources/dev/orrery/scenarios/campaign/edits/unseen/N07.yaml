name: n07
system: {name: raft-lease-lock, servers: 3, options: {fencing: true, lease: 1s, snapshot-after: 5, checks-lease: true}}
duration: 3s
workload: {name: critical-section, clients: 2, think: 50ms..150ms}
faults:
  - {kill: {target: {mode: all}, restart-after: 100ms}, at: 1500ms}
seed: 1

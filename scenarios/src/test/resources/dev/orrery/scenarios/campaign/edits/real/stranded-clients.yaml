name: stranded-clients
system: {name: raft-lease-lock, servers: 3, options: {lease: 2s, checks-lease: true}}
duration: 40s
workload: {name: critical-section, clients: 3, think: 200ms}
faults:
  - {replace-node: {target: n1}, at: 2s}
  - {replace-node: {target: n2}, at: 5s}
  - {replace-node: {target: n3}, at: 8s}
  - {stop: {target: [c1,c2], restart-after: 1s}, at: 12s}
heal: {at: 15s}
seed: 1

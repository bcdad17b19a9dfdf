name: failover
system: {name: raft-kv, nodes: 5}
duration: 30s
warm-up: 1s
workload: {name: register, rate: 100/s}
faults:
  - {partition: {target: {role: leader}}, at: 5s, for: 4s}
  - {kill: {target: {role: leader}, restart-after: 3s}, at: 15s}
checks: [linearizable, election-safety]
thresholds: {unavailable: "< 1s"}

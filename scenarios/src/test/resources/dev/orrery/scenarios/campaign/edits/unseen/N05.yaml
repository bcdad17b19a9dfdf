name: n05
system: {name: raft-kv, nodes: 3, options: {pre-vote: false}}
duration: 3s
workload: {name: register, clients: 5, think: 30ms}
faults:
  - {delay: {by: 20ms..300ms}, at: 10ms, for: 2500ms}
seed: 0

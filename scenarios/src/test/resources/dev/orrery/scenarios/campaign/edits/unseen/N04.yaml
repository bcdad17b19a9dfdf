name: n04
system: {name: raft-kv, nodes: 3, options: {snapshot-after: 20}}
duration: 3s
workload: {name: register, clients: 5, think: 30ms}
heal: {at: 1800ms, converge-within: 1s}
faults:
  - {partition: {target: follower}, at: 600ms, for: 600ms}
  - {kill: {target: {reporter: true}, restart-after: 100ms}, when: {event: snapshot-installed}}
seed: 0

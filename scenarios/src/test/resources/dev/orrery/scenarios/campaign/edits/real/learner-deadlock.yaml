name: learner-deadlock
system: {name: raft-kv, nodes: 3}
duration: 15s
workload: {name: register, clients: 1, rate: 2/s}
faults:
  - {timeout: {target: n1, timer: election}, at: 20ms}
  - {add-node: {name: n4}, at: 1s}
  - {partition: {target: n1, direction: from}, when: {event: learner-added, after: 1500us}, for: 1s}
  - {partition: {between: [n2, n3]}, when: {event: leader-elected, term: 2}, for: 1s}
  - {partition: {target: n1}, when: {event: leader-elected, term: 2}, for: 1s}
  - {kill: {target: n2}, when: {event: leader-elected, term: 2, after: 20ms}}
heal: {at: 4s, core: [n1, n3, n4], converge-within: 10s}
seed: 7

name: raft-reads-locally-shrunk
system: {name: raft-kv, nodes: 3, options: {mutant: R59}}
seed: 0x1
duration: 830ms
workload: {name: register, clients: 40, rate: 100/s, only: [c9/2, c39/2, c3/3], keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - partition: {target: {nodes: [n2]}}
    at: 500ms
    for: 500ms
checks: [linearizable]
expect: linearizable

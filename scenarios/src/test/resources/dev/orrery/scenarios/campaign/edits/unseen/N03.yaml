name: n03
system: {name: raft-kv, nodes: 3, options: {reads: read-index, client-retry: 200ms}}
duration: 3s
workload: {name: register, clients: 40, think: 100ms..900ms, keys: {count: 1}}
faults:
  - {delay: {target: leader, direction: to, by: 900ms}, at: 700ms, for: 1500ms}
  - {partition: {target: leader, direction: from}, at: 780ms, for: 1500ms}
seed: 0

name: n13
system: {name: dynamo-kv, nodes: 4, options: {partitions: 16, sloppy: true, write-quorum: 3, handoff-every: 50ms}}
duration: 3s
workload: {name: mv-register, clients: 5, think: 20ms, keys: {count: 3}}
faults:
  - {partition: {between: [n1, n2]}, at: 200ms, for: 2500ms}
  - {delay: {by: 5ms..30ms}, at: 200ms, for: 2500ms}
  - {kill: {target: n3, restart-after: 10ms}, every: 900ms}
seed: 0

name: lost-deletion
system: {like: cassandra-4.1, nodes: 3}
duration: 10s
workload:
  name: mv-register
  clients: 2
  rate: 5/s
  keys: 1
  mix: {read: 1}
  operations:
    - {client: c2, f: write, key: 0, value: a, at: 4s}
    - {client: c1, f: delete, key: 0, at: 5s}
faults:
  - {clock-skew: {target: c1, by: -2s}, at: 3s, for: 5s}
expect: no-lost-writes

name: clock-loss
system: {like: cassandra-4.1, nodes: 3}
duration: 8s
workload: {name: mv-register, clients: 50, rate: 100/s, keys: 3}
faults:
  - {clock-skew: {target: c1, by: -2s}, at: 2s, for: 5s}
expect: no-lost-writes

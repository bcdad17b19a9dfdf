name: hidden-clock-loss
system: {like: cassandra-4.1, nodes: 3}
duration: 20s
workload: {name: mv-register, clients: 50, rate: 100/s, keys: 3}
faults:
  - {clock-skew: {target: c1, by: -2s}, at: 14s, for: 5s}
  - {kill: {target: n2, restart-after: 3s}, at: 3s}
expect: no-lost-writes

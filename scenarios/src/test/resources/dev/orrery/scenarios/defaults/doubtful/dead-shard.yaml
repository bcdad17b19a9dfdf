name: dead-shard
system: {name: lock-db, nodes: 4}
duration: 25s
workload: {name: rw-register, rate: 20/s, keys: 20, options: {max-steps: 1}}
faults:
  - {disk-bit-rot: {target: n3, bits: 30}, at: 4s}
  - {stop: {target: n3, restart-after: 200ms}, at: 4200ms}
heal: {at: 6s}

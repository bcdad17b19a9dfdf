name: database-repeats-a-refusal-that-was-lost
seed: 0x5
system: {name: lock-db, nodes: 2, options: {deadlock: wait-die, range-locks: table, lock-timeout: 30s}}
duration: 2s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 5%}
workload: {name: list-append, clients: 8, rate: 200/s, timeout: 20s, keys: {count: 2}}
faults: [{pause: {}, at: 100ms, for: 50ms}]
heal: {at: 200ms, converge-within: 1s}

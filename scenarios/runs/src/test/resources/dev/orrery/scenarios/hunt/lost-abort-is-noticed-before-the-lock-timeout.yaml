name: lost-abort-is-noticed-before-the-lock-timeout
seed: 0x5BA01A
system: {name: lock-db, nodes: 3, options: {deadlock: wait-die, range-locks: table, lock-timeout: 60ms, checkpoint-every: 40}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%}
workload: {name: predicate, clients: 10, rate: 600/s, timeout: 600ms}
faults: [{duplicate: {percent: 1%}, at: 0s, for: 1.5s}]
heal: {at: 1.5s, converge-within: 1.2s}

name: restart-transactions
system: {name: lock-db, nodes: 2, options: {deadlock: wait-die, range-locks: table, lock-timeout: 60ms, checkpoint-every: 40}}
seed: 0x0
duration: 7.5s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 15, rate: 33750/m, keys: {count: 2}}
faults:
  - duplicate: {percent: 81%, peers: all}
    at: 0s
    for: 1.5s
  - delay: {by: {p50: 1.305275ms, p99: 261.0551ms}, peers: all}
    at: 0s
    for: 1.5s
  - kill: {restart-after: 52.211us..5.221102ms}
    every: {period: 39.882076ms..79.764152ms, first: 69.732211ms, times: 100}
  - stop: {target: {nodes: [c1, c2, c3, c4, c5, c6, c7, c8], mode: majority}, restart-after: 278.028604ms}
    every: {period: 278.028605ms..556.05721ms, first: 496.618849ms, times: 100}
  - partition: {target: {role: leader}, direction: from}
    every: {period: 38.731759ms..77.463518ms, first: 46.01541ms, times: 19}
    for: 22.534836ms
  - loss: {percent: 5%, peers: all}
    at: 0s
    for: 1.5s
  - duplicate: {percent: 5%, peers: all}
    at: 0s
    for: 1.5s
heal: {at: 1.5s, converge-within: 4s}

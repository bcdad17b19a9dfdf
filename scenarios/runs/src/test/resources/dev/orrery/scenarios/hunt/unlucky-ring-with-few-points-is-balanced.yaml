name: unlucky-ring-with-few-points-is-balanced
seed: 0x1E8E5A
system: {name: ring-fs, nodes: 8, options: {copies: 2, block-size: 16384, vnodes: 4, block-timeout: 20ms, block-heartbeat: 20ms, dead-after: 200ms, repair-every: 50ms, client-retry: 80ms}}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, timeout: 400ms, keys: {count: 2}}
faults:
  - kill: {restart-after: 1ms..50ms}
    every: 200ms..400ms
heal: {at: 2s, converge-within: 1.2s}

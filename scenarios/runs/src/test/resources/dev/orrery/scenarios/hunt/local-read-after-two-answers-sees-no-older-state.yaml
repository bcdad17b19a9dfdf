name: local-read-after-two-answers-sees-no-older-state
seed: 0x149
system: {name: raft-kv, nodes: 3, options: {reads: local}}
duration: 2s
network: {latency: {distribution: exponential, mean: 15ms}}
workload: {name: register, clients: 4, think: 1ms, keys: {count: 1}, driver: {load-balancing: round-robin, attempt-timeout: 40ms}}
checks: [causal]

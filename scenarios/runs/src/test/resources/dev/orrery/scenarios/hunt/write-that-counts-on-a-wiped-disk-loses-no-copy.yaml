name: write-that-counts-on-a-wiped-disk-loses-no-copy
seed: 0xD
system:
  name: dynamo-kv
  nodes: 6
  options: {replicas: 5, read-quorum: 3, write-quorum: 3, ask: quorum, read-repair: false, read-first: false, batch: 10, vnodes: 8, partitions: 32, replica-timeout: 40ms, client-retry: 80ms, client-rest: 5ms, anti-entropy-every: 50ms}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%, duplicate: 1%}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 4}, timeout: 300ms}
faults:
  - kill: {target: {nodes: [n6]}, restart-after: 20ms, disk: wipe}
    at: 1s
nemesis: {profile: all, swarm: true, intensity: 50%, budget: {damaged: 0}}
heal: {at: 2s, converge-within: 900ms}

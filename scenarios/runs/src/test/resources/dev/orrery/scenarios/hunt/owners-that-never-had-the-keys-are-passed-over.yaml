name: owners-that-never-had-the-keys-are-passed-over
system: {name: dynamo-kv, nodes: 3, options: {read-repair: false, anti-entropy-every: 100ms, gossip-every: 50ms, replica-timeout: 40ms, vnodes: 8, partitions: 16, client-retry: 80ms, client-rest: 1ms}}
seed: 0xF5B04
duration: 2.9s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 4, think: {distribution: exponential, mean: 5ms}, timeout: 300ms, keys: {count: 3}}
faults:
  - add-node: {}
    every: 300ms..900ms
  - kill: {restart-after: 1ms..80ms}
    every: 100ms..300ms
  - partition: {}
    every: 210ms..450ms
    for: 20ms..150ms
  - add-node: {}
    every: {period: 153.387925ms..306.77585ms, first: 210.128116ms, times: 4}
  - partition: {target: {mode: majority}}
    when: {event: all-keys-fetched, after: 0s..505.548486ms, times: 73}
    for: 197.980207ms
heal: {at: 2s, converge-within: 900ms}

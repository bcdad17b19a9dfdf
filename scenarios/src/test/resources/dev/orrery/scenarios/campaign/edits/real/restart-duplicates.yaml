name: restart-duplicates
system: {name: dynamo-kv, options: {anti-entropy-every: 3s, vnodes: 8, partitions: 16, client-rest: 141ms, hints: true}}
seed: 0x0
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 5%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 6, think: {distribution: exponential, mean: 5ms}, timeout: 85ms, keys: {count: 1}}
faults:
  - add-node: {}
    every: 300ms..900ms
  - kill: {restart-after: 1ms..80ms}
    every: 100ms..300ms
  - duplicate: {percent: 55%, peers: all}
    at: 0s
    for: 3s
  - delay: {by: {p50: 854.293us, p99: 170.85865ms}, peers: all}
    at: 0s
    for: 3s
  - kill: {target: {mode: all}, restart-after: 34.171us..3.417173ms}
    every: {period: 39.511014ms..79.022028ms, first: 78.002148ms, times: 100}
  - disk-stall: {target: {reporter: true}}
    when: {event: all-keys-fetched}
    for: 3.000888ms

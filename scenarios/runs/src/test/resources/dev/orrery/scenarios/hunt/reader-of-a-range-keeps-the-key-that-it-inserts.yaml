name: reader-of-a-range-keeps-the-key-that-it-inserts
seed: 0x1135211
system: {name: lock-db, nodes: 3, options: {deadlock: probes, detect-every: 50ms, resend: 50ms, checkpoint-every: 40}}
duration: 3s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
workload: {name: list-append, think: 20ms, timeout: 500ms, keys: {count: 12}, options: {max-steps: 3, ranges: 30, pause: 0s..20ms, rollbacks: 10, appends-per-key: 2}}
faults:
  - reorder: {percent: 5%, by: 20ms..300ms, peers: all}
    every: 300ms..600ms
    for: 200ms
  - kill: {target: {role: leader}, restart-after: 149.67368ms}
    when: {event: log-damaged, after: 0s..166.288677ms, times: 21}
  - kill: {target: {mode: majority}, restart-after: 48.639177ms}
    when: {event: transaction-aborted, after: 0s..48.639178ms, times: 53}
  - kill: {target: {mode: minority}, restart-after: 69.83224ms}
    every: {period: 215.279115ms..430.55823ms, first: 330.188406ms, times: 39}
  - kill: {target: {role: leader}, restart-after: 153.972435ms}
    every: {period: 153.972436ms..307.944872ms, first: 301.862223ms, times: 13}
  - duplicate: {percent: 5%}
    at: 0s
    for: 1.8s
heal: {at: 1.8s, converge-within: 1.1s}

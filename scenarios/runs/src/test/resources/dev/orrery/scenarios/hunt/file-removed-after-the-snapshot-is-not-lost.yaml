name: file-removed-after-the-snapshot-is-not-lost
seed: 0x7ABACC
system: {name: ring-fs, nodes: 8, options: {copies: 2, block-size: 1048576, vnodes: 4, block-timeout: 20ms, block-heartbeat: 20ms, dead-after: 200ms, repair-every: 50ms, snapshot-after: 50, client-retry: 80ms}}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, timeout: 400ms, keys: {count: 2}}
faults:
  - add-node: {}
    every: 100ms..400ms
  - pause: {}
    every: 200ms..400ms
    for: 20ms..150ms
  - kill: {restart-after: 1ms..50ms}
    every: 200ms..400ms
  - partition: {shape: halves, target: {reporter: true}}
    when: {event: file-closed, after: 0s..234.713653ms, times: 13}
    for: 234.713652ms
  - stop: {target: {mode: majority}, restart-after: 136.01844ms}
    every: {period: 421.104058ms..842.208116ms, first: 735.526043ms, times: 81}
  - loss: {percent: 10%, target: {role: leader}}
    every: {period: 171.384544ms..342.769088ms, first: 214.706833ms, times: 71}
    for: 88.595365ms
  - kill: {restart-after: 666.666665ms}
    every: {period: 666.666666ms..1.333333332s, first: 1.316888987s, times: 48}
heal: {at: 2s, converge-within: 1.2s}

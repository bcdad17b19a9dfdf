name: block-used-between-two-looks-is-no-orphan
seed: 0xF4BAD
system: {name: ring-fs, nodes: 8, options: {block-size: 1048576, vnodes: 8, block-timeout: 20ms, block-heartbeat: 40ms, dead-after: 250ms, repair-every: 60ms, client-retry: 80ms}}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, timeout: 400ms, keys: {count: 2}}
faults:
  - kill: {restart-after: 1ms..400ms}
    every: 100ms..300ms
  - partition: {shape: halves}
    when: {event: file-synced, after: 0s..534.309795ms, times: 49}
    for: 534.309794ms
  - kill: {restart-after: 46.165775ms}
    when: {event: election-started, after: 0s..418.977558ms, times: 86}
  - timeout: {target: {mode: all}, timer: election}
    every: {period: 76.317421ms..152.634842ms, first: 105.52984ms, times: 52}
  - reorder: {percent: 40%, target: {role: leader}}
    every: {period: 318.078025ms..636.15605ms, first: 592.130564ms, times: 96}
    for: 239.321966ms
  - loss: {percent: 5%}
    at: 0s
    for: 2s
  - duplicate: {percent: 5%}
    at: 0s
    for: 2s
heal: {at: 2s, converge-within: 1.2s}

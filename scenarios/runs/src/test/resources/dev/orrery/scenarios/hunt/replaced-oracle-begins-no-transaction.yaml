name: replaced-oracle-begins-no-transaction
seed: 0x121EB14
system: {name: raft-txn, nodes: 6, options: {time: oracle, snapshot-after: 50}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
clock: {skew: 2s}
workload: {name: list-append, clients: 10, rate: 600/s, timeout: 600ms, keys: {count: 1}}
faults:
  - partition: {target: {role: leader}}
    every: {period: 316.092081ms..632.184162ms, first: 606.997319ms, times: 21}
    for: 316.09208ms
  - partition: {target: {role: leader}}
    every: {period: 833.333333ms..1.666666666s, first: 1.260784038s, times: 6}
    for: 436.548668ms
  - clog: {strategy: swizzle, target: {role: leader}}
    every: {period: 402.875844ms..805.751688ms, first: 567.872381ms, times: 33}
    for: 130.010147ms
  - kill: {target: {role: leader}, restart-after: 60.397453ms}
    when: {event: deadlock, after: 0s..79.124236ms, times: 93}
  - loss: {percent: 5%}
    at: 0s
    for: 2.5s
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 2.5s, converge-within: 1.2s}

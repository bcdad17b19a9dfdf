name: leader-beside-a-lost-server-is-found-soon
seed: 0x899510
system: {name: raft-txn, nodes: 6, options: {range-locks: table}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}}
workload: {name: list-append, clients: 1, rate: 25/s, timeout: 900ms, keys: {count: 7, distribution: zipfian}}
faults:
  - duplicate: {percent: 40%, target: {}}
    every: {period: 246.422444ms..492.844888ms, first: 475.199587ms, times: 74}
    for: 246.422443ms
  - kill: {target: {mode: all}, restart-after: 567.66643ms}
    every: {period: 833.333333ms..1.666666666s, first: 1.212432805s, times: 40}
  - loss: {percent: 5%}
    at: 0s
    for: 2.5s
  - duplicate: {percent: 5%}
    at: 0s
    for: 2.5s
nemesis: {profile: membership, intensity: 70%}
heal: {at: 2.5s, converge-within: 1.2s}

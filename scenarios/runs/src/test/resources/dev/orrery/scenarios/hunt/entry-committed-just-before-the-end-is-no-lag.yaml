name: entry-committed-just-before-the-end-is-no-lag
seed: 0xF6525
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..50ms, heartbeat: 15ms, max-entries: 4, max-inflight: 16, pre-vote: false, leader-stickiness: true, reads: lease, lease: 38ms, snapshot-after: 5, snapshot-keep: 3, snapshot-chunk: 60, membership: joint, client-retry: 30ms}}
duration: 3s
network: {latency: {distribution: lognormal, median: 500us, p99: 15ms}, loss: 2%}
disk: {sync: 100us..500us}
workload: {name: register, clients: 2, think: {distribution: exponential, mean: 4ms}, timeout: 100ms, keys: {count: 1}, mix: {read: 200, write: 1}}
faults:
  - kill: {target: {role: follower}, restart-after: 500us..3ms}
    every: {period: 20ms..60ms, times: 25}
  - transfer-leadership: {target: {role: follower}}
    every: {period: 60ms..150ms, first: 1s}
  - pause: {target: {role: follower}}
    every: {period: 100ms..130ms, first: 1s}
    for: 70ms..95ms
  - clock-skew: {target: {role: leader}, by: "-5s"}
    every: {period: 82.199371ms..164.398742ms, first: 116.878068ms, times: 81}
    for: 82.19937ms
  - disk-full: {target: {mode: all}}
    every: {period: 589.411856ms..1.178823712s, first: 715.909794ms, times: 21}
    for: 589.411855ms
  - add-node: {}
    every: {period: 22.485155ms..44.97031ms, first: 44.872349ms, times: 2}
  - bandwidth: {rate: 2KiB/s}
    every: {period: 51.639286ms..103.278572ms, first: 62.914579ms, times: 50}
    for: 22.43061ms
  - kill: {target: {nodes: [c2]}, restart-after: 44.25626ms}
    every: {period: 313.374071ms..626.748142ms, first: 372.557187ms, times: 100}
  - loss: {percent: 5%}
    at: 0s
    for: 2.4s
heal: {at: 2.4s, converge-within: 550ms}

name: slow-coordinator
system: {name: raft-txn, nodes: 3, options: {time: hybrid, clock-bound: 100ms, keep-versions: 30ms, election-timeout: 20ms..40ms, heartbeat: 5ms}}
seed: 0x26
duration: 4.2s
network: {latency: 200us..800us}
clock: {skew: 100ms}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 900ms, keys: {count: 1}}
faults:
  - kill: {target: {role: leader}, restart-after: 20ms}
    every: 500ms
  - transfer-leadership: {target: {nodes: [n2]}}
    at: 750ms
  - partition: {shape: bridge, target: {nodes: [n2]}}
    at: 732.695556ms
    for: 375ms
  - kill: {target: {nodes: [n2]}, restart-after: 12.788259ms}
    at: 842.978386ms
  - loss: {percent: 5%, peers: all}
    at: 0s
    for: 1.5s
  - duplicate: {percent: 1%, peers: all}
    at: 0s
    for: 1.5s
heal: {at: 1.5s, converge-within: 2s}

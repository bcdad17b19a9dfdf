name: two-acceptances-after-one-sync-both-count
seed: 0x2B9
system: {name: paxos-synod, nodes: 6, options: {proposers: 3, propose-timeout: 20ms..150ms, client-retry: 50ms}}
duration: 3s
network: {latency: 1ms..20ms, loss: 10%, duplicate: 5%}
disk: {sync: 500us..5ms}
workload: {name: consensus, clients: 6, rate: 100/s}
faults:
  - disk-sync-error: {target: {mode: all}, percent: 60%}
    at: 0s
    for: 1500ms
  - disk-read-error: {target: {mode: all}, percent: 30%}
    at: 0s
    for: 1500ms
  - kill: {target: {mode: one}, restart-after: 1ms..5ms}
    every: 10ms..80ms
heal: {at: 1500ms, converge-within: 1400ms}

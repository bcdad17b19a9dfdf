name: election-and-next-pre-votes-in-one-event-are-told-apart
seed: 0x72
system:
  name: raft-kv
  nodes: 5
  options:
    election-timeout: 40ms..80ms
    heartbeat: 10ms
    client-retry: 60ms
    async-storage: false
    group-commit: true
    learners: false
    membership: joint
    reads: read-index
    max-inflight: 4
    max-inflight-bytes: 300
    snapshot-after: 30
    snapshot-keep: 10
    snapshot-limit: 100000
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..2ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - replace-node: {target: {mode: one}}
    every: {period: 600ms..900ms, times: 2}
nemesis: {profile: all, swarm: true, intensity: 40%, budget: {damaged: 0}}
heal: {at: 2500ms, converge-within: 1400ms}

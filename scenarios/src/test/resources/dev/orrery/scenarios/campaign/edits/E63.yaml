# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: fencing-monotonic
# signature: fencing-monotonic
# digest: 0x8A943350C758C0FC (67 events, orrery 0.9.0+gaefd188)
name: edit-63-shrunk
system: {name: maekawa-lock, servers: 2, options: {client-retry: 50ms}}
seed: 0x2
duration: 510ms
network: {deliveries: [{from: c1, to: n1, kind: ReleaseLock, number: 2, lost: true}, {from: c2, to: n2, kind: AcquireLock, number: 2, after: 3ms}]}
workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, only: [
    c1/6, # 237ms acquire
    c1/7, # 239ms use: 10000000
    c2/5, # 416ms acquire
    c2/6, # 427ms use: 10000000
    c1/8, # 253ms release
    c1/9, # 328ms acquire
    c1/10, # 330ms use: 10000000
    c2/7, # 441ms release
    c1/12, # 374ms release
    c2/8, # 496ms acquire
    c1/13, # 498ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [fencing-monotonic]
# last events:
#   500.18437ms c2 is holder
#   500.18437ms c2 completes its acquire: 4
#   500.267918ms c1 is holder
#   500.267918ms c1 completes its acquire: 4
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x2, case 0x4CE98E4146C9D686, original 0x72A4C1A982AA9EB3
# | name: edit-63
# | system: {name: maekawa-lock, servers: 4, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 4, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

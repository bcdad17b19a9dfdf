# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xC8DB46033B99E145 (65 events, orrery 0.9.0+gaefd188)
name: edit-21-shrunk
system: {name: maekawa-lock, servers: [n3, n4]}
seed: 0x0
duration: 96ms
network: {deliveries: [{from: c3, to: n5, kind: WriteCells, number: 1, after: 1.423323ms}, {from: c4, to: n4, kind: AcquireLock, number: 2, after: 13ms}, {from: n3, to: c3, kind: LockGranted, number: 1, after: 3.993585ms}, {from: n4, to: c4, kind: LockReleased, number: 1, after: 181.209us}]}
workload: {name: critical-section, clients: 4, think: {distribution: exponential, mean: 40ms}, only: [
    c4/1, # 30.1ms acquire
    c4/2, # 34.1ms use: 10000000
    c1/1, # 33ms acquire
    c3/1, # 35.2ms acquire
    c4/3, # 48.1ms release
    c1/2, # 51.1ms use: 10000000
    c1/3, # 65.1ms release
    c3/2, # 70.1ms use: 10000000
    c4/4, # 81.8ms acquire
    c3/3, # 84.5ms release
    c3/4, # 92.9ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   94.884723ms c3 is holder
#   94.884723ms c3 completes its acquire: 4
#   95.776087ms c4 is holder
#   95.776087ms c4 completes its acquire: 4
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x921F70674405F62B, original 0x72A4C1A982AA9EB3
# | name: edit-21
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

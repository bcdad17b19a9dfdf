# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xA4B1628EC8937259 (34 events, orrery 0.9.0+gaefd188)
name: edit-60-shrunk
system: {name: suzuki-kasami-lock, servers: 2}
seed: 0x0
duration: 36ms
network: {deliveries: [{from: n1, to: c3, kind: LockGranted, number: 1, lost: true}]}
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/2, # 55.9ms acquire
    c3/1, # 35.2ms acquire
    c2/1, # 165ms acquire
    c3/2, # 237ms use: 10000000
    c3/3, # 251ms release
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   253.173758ms c1 is holder
#   253.173758ms c1 completes its acquire: 2
#   254.173758ms c2 is holder
#   254.173758ms c2 completes its acquire: 2
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xEB4B6821F417DBAC, original 0xAB0F51A569020C40
# | name: edit-60
# | system: {name: suzuki-kasami-lock, servers: 3, options: {token-timeout: 120ms, lease: 200ms, fencing: true, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

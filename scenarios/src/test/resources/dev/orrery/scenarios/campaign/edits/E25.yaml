# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0x42B73F75CAC95B92 (81 events, orrery 0.9.0+gaefd188)
name: edit-25-shrunk
system: {name: ricart-agrawala-lock, servers: 3}
seed: 0x0
duration: 56ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c3/1, # 35.2ms acquire
    c1/2, # 55.9ms acquire
    c1/12, # 712ms use: 10000000
    c3/11, # 266ms use: 10000000
    c1/13, # 726ms release
    c3/12, # 280ms release
    c3/13, # 316ms acquire
    c2/7, # 533ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   728.597758ms c2 is holder
#   728.597758ms c2 completes its acquire: 13
#   728.597758ms c3 is holder
#   728.597758ms c3 completes its acquire: 11
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x71EEB9C753F7D2D2, original 0x7B9C75FC5673233F
# | name: edit-25
# | system: {name: ricart-agrawala-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

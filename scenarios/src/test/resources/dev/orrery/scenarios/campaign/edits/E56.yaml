# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xD1AE1F8D6D7BABB4 (26 events, orrery 0.9.0+gaefd188)
name: edit-56-shrunk
system: {name: ricart-agrawala-lock, servers: 3}
seed: 0x0
duration: 40ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/1, # 33ms acquire
    c3/1, # 35.2ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   36.962071ms c1 completes its acquire: 3
#   38.173758ms n3 is inside
#   39.173758ms c3 is holder
#   39.173758ms c3 completes its acquire: 8
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x9B42F1A78A48EAD0, original 0x7B9C75FC5673233F
# | name: edit-56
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0x8FD15B755606B91A (27 events, orrery 0.9.0+gaefd188)
name: edit-58-shrunk
system: {name: lamport-lock, servers: 3}
seed: 0x5
duration: 39ms
network: {deliveries: [{from: n2, to: n3, kind: LamportRequest, number: 1, after: 19ms}]}
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c2/1, # 17ms acquire
    c3/1, # 33ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   36.01856ms c2 completes its acquire: 4
#   37.039061ms n3 is inside
#   38.039061ms c3 is holder
#   38.039061ms c3 completes its acquire: 5
# failure rate: 3 of 8 other seeds of the original scenario
# shrunk from: seed 0x5, case 0xD52FE184279947A3, original 0x79BE2E44B7774573
# | name: edit-58
# | system: {name: lamport-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

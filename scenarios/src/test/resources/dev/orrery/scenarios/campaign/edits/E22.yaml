# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xA647F2EEBEFC437F (14 events, orrery 0.9.0+gaefd188)
name: edit-22-shrunk
system: {name: redlock, servers: 1}
seed: 0x0
duration: 38ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/1, # 33ms acquire
    c3/1, # 35.2ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   35.173758ms c3 invokes acquire
#   35.173758ms c3 is waiting
#   37.173758ms c3 is holder
#   37.173758ms c3 completes its acquire: 0
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x378D54A30FDA257D, original 0x75568D370DE1EAB6
# | name: edit-22
# | system: {name: redlock, servers: 3, options: {ttl: 300ms, store-timeout: 30ms, retry-delay: 10ms..40ms, durable: true}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

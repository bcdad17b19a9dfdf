# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xFFEE1572BD2A8FAB (18 events, orrery 0.9.0+gaefd188)
name: edit-62-shrunk
system: {name: redlock, servers: 1, options: {ttl: 300ms}}
seed: 0x0
duration: 170ms
workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, only: [
    c2/1, # 165ms acquire
    c1/6, # 245ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   245.48952ms c1 invokes acquire
#   245.48952ms c1 is waiting
#   394.935354ms c1 is holder
#   394.935354ms c1 completes its acquire: 0
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x24A49E735ABA854C, original 0x75568D370DE1EAB6
# | name: edit-62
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

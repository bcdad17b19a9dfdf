# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery
# digest: 0x1F20E7D2D0C25700 (66 events, orrery 0.9.0+gaefd188)
name: edit-64-shrunk
system: {name: ricart-agrawala-lock, servers: [n1, n3]}
seed: 0x0
duration: 2.1s
network: {deliveries: [{from: n3, to: n1, kind: Reply, number: 2, lost: true}]}
workload: {name: critical-section, clients: 1, think: {distribution: exponential, mean: 40ms}, timeout: 2s, mix: {acquire: 1}}
heal: {at: 2s, core: all, converge-within: 900ms}
# last events:
#   2.083510664s c1 is idle
#   2.083510664s c1 fails with its acquire: the lock did not come in time
#   2.108056225s c1 invokes acquire
#   2.108056225s c1 is waiting
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x65430EAF91A77D5D, original 0x7B9C75FC5673233F
# | name: edit-64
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

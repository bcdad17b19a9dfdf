# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery
# digest: 0x399CCE3EB2A4F8BC (52 events, orrery 0.9.0+gaefd188)
name: edit-65-shrunk
system: {name: lamport-lock, servers: 1}
seed: 0x0
duration: 2.1s
workload: {name: critical-section, clients: 1, think: {distribution: exponential, mean: 40ms}, timeout: 2s, mix: {acquire: 1}}
heal: {at: 2s, core: all, converge-within: 900ms}
# last events:
#   2.081510664s c1 is idle
#   2.081510664s c1 fails with its acquire: the lock did not come in time
#   2.106056225s c1 invokes acquire
#   2.106056225s c1 is waiting
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x69C65F7AAE8E3FA5, original 0x79BE2E44B7774573
# | name: edit-65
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

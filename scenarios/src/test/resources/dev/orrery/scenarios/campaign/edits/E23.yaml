# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery
# digest: 0x1F5BB706398A7F51 (446 events, orrery 0.9.0+gaefd188)
name: edit-23-shrunk
system: {name: lamport-lock, servers: 3}
seed: 0x12
duration: 2.1s
workload: {name: critical-section, clients: 1, think: {distribution: exponential, mean: 40ms}, timeout: 2s, mix: {acquire: 1}}
heal: {at: 2s, core: all, converge-within: 20s}
checks: [linearizable, mutual-exclusion, mutual-exclusion-at-resource, fencing-monotonic]
# last events:
#   32.792864532s c1 is idle
#   32.792864532s c1 fails with its acquire: the lock did not come in time
#   32.796151716s c1 invokes acquire
#   32.796151716s c1 is waiting
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x12, case 0xE851A809E4346350, original 0x5AFCFD517CB5517E
# | name: edit-23
# | system: {name: lamport-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 31.65s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - clog: {strategy: swizzle, target: {role: holder}}
# |     every: {period: 500ms..531.25ms, first: 500ms, times: 100}
# |     for: 499.999999ms
# |   - disk-stall: {}
# |     when: {role: holder, after: 0s..1.541301ms, times: 100}
# |     for: 112.551847ms
# |   - disk-stall: {target: {mode: minority}}
# |     every: {period: 602.5874ms..1.2051748s, first: 1.079576416s, times: 50}
# |     for: 89.744978ms
# |   - duplicate: {percent: 56%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - delay: {by: {p50: 694.296us, p99: 138.8592ms}, peers: all}
# |     at: 0s
# |     for: 2s
# |   - partition: {shape: bridge, target: {mode: minority}}
# |     every: {period: 173.367715ms, first: 187.54278ms, times: 100}
# |     for: 22.496818ms
# |   - partition: {target: {role: holder}, direction: to}
# |     every: {period: 173.367715ms, first: 195.72135ms, times: 100}
# |     for: 18.671901ms
# |   - clog: {target: {role: holder}}
# |     every: {period: 173.367715ms, first: 182.898524ms, times: 100}
# |     for: 25.652053ms
# |   - partition: {target: {role: holder}, direction: from}
# |     every: {period: 173.367715ms, first: 200.329148ms, times: 100}
# |     for: 48.972462ms
# | heal: {at: 2s, core: all, converge-within: 20s}
# | checks: [linearizable, mutual-exclusion, mutual-exclusion-at-resource, fencing-monotonic]

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0x131E9D62D91CDC84 (118 events, orrery 0.9.0+gaefd188)
name: edit-59-shrunk
system: {name: redlock, servers: 3, options: {durable: true}}
seed: 0x15
duration: 540ms
network: {deliveries: [{from: c1, to: n1, kind: SetIfAbsent, number: 1, after: 2ms}]}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, only: [
    c2/1, # 28ms acquire
    c1/3, # 205ms acquire
    c2/2, # 31.2ms use: 14333161
    c2/5, # 67.7ms release
    c2/6, # 74.9ms acquire
    c2/7, # 79.7ms use: 32767114
    c2/8, # 116ms release
    c2/9, # 206ms acquire
  ], timeout: 2s, mix: {acquire: 1}, options: {length: 10ms..60ms}}
faults:
  - partition: {target: {nodes: [n3]}}
    at: 10ms
    for: 20ms
  - kill: {target: {nodes: [n2]}, restart-after: 1ms}
    at: 500ms
checks: [mutual-exclusion]
# last events:
#   501ms fault f2 ends
#   502.649885ms n2 is store
#   539.374358ms c2 is holder
#   539.374358ms c2 completes its acquire: 0
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x15, case 0x3565905F899BD3D1, original 0x403D8EA642D8B91C
# | name: edit-59
# | system: {name: redlock, servers: 3, options: {ttl: 300ms, store-timeout: 30ms, retry-delay: 10ms..40ms, prolong: true, durable: true, expiry-clock: monotonic, release-on-stop: true}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - partition: {shape: bridge, target: {role: holder}}
# |     every: {period: 71.317036ms..75.77435ms, first: 71.317036ms, times: 100}
# |     for: 71.317035ms
# |   - kill: {restart-after: 1.607849ms}
# |     when: {role: holder, times: 100}
# |   - duplicate: {percent: 1%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}
# | checks: [linearizable, mutual-exclusion, mutual-exclusion-at-resource, fencing-monotonic]

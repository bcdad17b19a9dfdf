# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: lost-value
# digest: 0x1E8ABDC936B628BF (288 events, orrery 0.9.0+gaefd188)
name: edit-37-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x2
duration: 410ms
network: {deliveries: [{from: n2, to: c1, kind: Found, number: 1, after: 2.703071ms}, {from: n1, to: c1, kind: Found, number: 1, after: 5ms}, {from: c1, to: n1, kind: Store, number: 1, after: 50ms, again: 2.879893ms}, {from: c1, to: n2, kind: Store, number: 1, after: 50ms}, {from: c1, to: n1, kind: Store, number: 2, after: 2.97627ms, again: 50ms}, {from: c1, to: n2, kind: Store, number: 2, after: 2ms}, {from: c1, to: n1, kind: Query, number: 2, after: 2.808447ms}, {from: c1, to: n2, kind: Query, number: 2, after: 10ms}, {from: n1, to: c1, kind: Found, number: 2, after: 5ms, again: 2.356701ms}, {from: c1, to: n1, kind: Store, number: 4, after: 3ms, again: 5ms}, {from: c1, to: n2, kind: Store, number: 4, after: 5ms}, {from: c1, to: n1, kind: Query, number: 4, after: 50ms}, {from: c1, to: n2, kind: Query, number: 4, after: 50ms}, {from: n2, to: c1, kind: Stored, number: 3, after: 50ms}, {from: c1, to: n1, kind: Store, number: 5, after: 51ms}, {from: c1, to: n2, kind: Store, number: 5, after: 90ms}, {from: c1, to: n1, kind: Store, number: 6, after: 200ms, again: 50ms}, {from: c1, to: n1, kind: Store, number: 8, after: 200ms}, {from: c1, to: n2, kind: Store, number: 8, after: 100ms}, {from: n1, to: c1, kind: Stored, number: 10, after: 100ms}, {from: n2, to: c1, kind: Found, number: 7, after: 50ms}, {from: n2, to: c1, kind: Stored, number: 7, after: 100ms}, {from: c1, to: n2, kind: Store, number: 11, after: 100ms}, {from: n1, to: c1, kind: Stored, number: 11, after: 75ms}, {from: n1, to: c1, kind: Found, number: 8, after: 50ms}, {from: n2, to: c1, kind: Stored, number: 9, after: 50ms}, {from: n1, to: c1, kind: Stored, number: 12, after: 50ms}, {from: n2, to: c1, kind: Stored, number: 10, after: 50ms}, {from: c1, to: n1, kind: Store, number: 13, after: 50ms}, {from: c1, to: n2, kind: Query, number: 10, after: 2ms}]}
workload: {name: register, clients: 2, think: 1ms..20ms, only: [
    c2/1, # 13.3ms write of key 1: 2
    c2/2, # 36.9ms write of key 2: 4
    c1/2, # 21ms write of key 0: 3
    c1/3, # 42.4ms write of key 0: 5
    c2/4, # 75.7ms write of key 0: 8
    c1/4, # 91.4ms write of key 0: 7
    c2/5, # 99.5ms write of key 0: 10
    c1/5, # 113ms write of key 3: 9
    c2/6, # 117ms write of key 0: 12
    c1/7, # 210ms read of key 0
    c1/8, # 218ms write of key 2: 15
    c1/9, # 265ms write of key 0: 17
    c2/10, # 181ms write of key 3: 20
    c1/10, # 401ms read of key 1
  ], timeout: 300ms, keys: {count: 4}, mix: {read: 2, write: 4}}
faults:
  - kill: {target: {nodes: [n1, n2, n3]}, restart-after: 1ms}
    at: 50ms
  - kill: {target: {nodes: [n1, n3]}, restart-after: 1ms}
    at: 400ms
# last events:
#   401.25977ms c1 invokes read of 1
#   402.1ms n1 is replica
#   402.1ms n3 is replica
#   403.25977ms c1 completes its read of 1: null
# failure rate: 3 of 46 other seeds of the original scenario
# shrunk from: seed 0x13B, case 0x28468A981FFD51AB, original 0x5E1A0B3274737FFE
# | name: edit-37
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 1ms..20ms, timeout: 300ms, keys: {count: 4}, mix: {read: 2, write: 4}}
# | faults:
# |   - kill: {target: {mode: majority}, restart-after: 218.581779ms}
# |     every: {period: 1.031024982s, first: 1.145499912s, times: 100}
# |   - kill: {target: {mode: minority}, restart-after: 269.597026ms}
# |     every: {period: 1.031024982s, first: 1.134616858s, times: 100}
# |   - partition: {shape: bridge, target: {mode: majority}}
# |     every: {period: 1.031024982s, first: 1.036898548s, times: 100}
# |     for: 94.435506ms
# |   - duplicate: {percent: 47%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - delay: {by: {p50: 2.190239ms, p99: 438.04785ms}, peers: all}
# |     at: 0s
# |     for: 2s
# |   - kill: {target: {mode: all}, restart-after: 87.609us..8.760957ms}
# |     every: {period: 160.348454ms..320.696908ms, first: 185.983688ms, times: 100}
# |   - loss: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - duplicate: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

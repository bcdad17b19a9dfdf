# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0xFC0559C5805AE227 (107 events, orrery 0.9.0+gaefd188)
name: edit-78-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x0
duration: 160ms
network: {deliveries: [{from: c1, to: n1, kind: Store, number: 2, after: 158.744us}, {from: c1, to: n2, kind: Store, number: 1, after: 399.766us}, {from: c1, to: n3, kind: Query, number: 1, lost: true}, {from: c1, to: n3, kind: Store, number: 1, after: 408.385us}, {from: c2, to: n2, kind: Query, number: 2, after: 3.152409ms}, {from: n3, to: c2, kind: Found, number: 1, after: 3.570764ms}, {from: n3, to: c3, kind: Found, number: 3, after: 559.283us}]}
workload: {name: register, clients: 3, think: 20ms, only: [
    c2/1, # 20ms read of key 1
    c3/1, # 20ms write of key 0: 3
    c2/2, # 44.6ms read of key 0
    c3/2, # 45ms write of key 1: 6
    c1/4, # 80ms write of key 0: 10
    c2/6, # 129ms read of key 1
    c1/5, # 129ms write of key 1: 13
    c3/7, # 150ms read of key 1
  ], timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 2}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 92.989269ms}
    at: 1ms
# last events:
#   132.723173ms c2 completes its read of 1: 6
#   134.448385ms c1 completes its write of 1: 13
#   150.04ms c3 invokes read of 1
#   155.06ms c3 completes its read of 1: 6
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x6865FB216A2D68AB, original 0xCDAD86547A9EA034
# | name: edit-78
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 2}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

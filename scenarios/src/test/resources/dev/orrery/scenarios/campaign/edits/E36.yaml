# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x4735E796FB2E109E (80 events, orrery 0.9.0+gaefd188)
name: edit-36-shrunk
system: {name: quorum-store, nodes: [n1, n3]}
seed: 0x1
duration: 290ms
network: {deliveries: [{from: c2, to: n1, kind: Query, number: 1, after: 2.526878ms}, {from: c2, to: n1, kind: Query, number: 3, after: 9.411889ms}, {from: c2, to: n1, kind: Query, number: 4, after: 2.638759ms}, {from: c2, to: n1, kind: Store, number: 2, after: 1.273132ms}, {from: n1, to: c2, kind: Found, number: 2, lost: true}, {from: n1, to: c2, kind: Found, number: 4, after: 4.223877ms}, {from: n1, to: c3, kind: Found, number: 6, after: 1.297371ms}, {from: n3, to: c3, kind: Found, number: 1, after: 2ms}]}
workload: {name: register, clients: 3, think: 20ms, only: [
    c3/7, # 140ms read of key 0
    c3/9, # 183ms read of key 0
    c2/7, # 140ms read of key 0
    c3/10, # 205ms read of key 0
    c2/8, # 164ms write of key 0: 23
    c3/11, # 227ms write of key 0: 33
    c2/9, # 222ms write of key 0: 26
    c3/12, # 253ms read of key 0
    c3/13, # 277ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 3, write: 2}}
# last events:
#   252.841403ms c3 invokes read of 0
#   256.841403ms c3 completes its read of 0: 33
#   276.841403ms c3 invokes read of 0
#   281.138774ms c3 completes its read of 0: 26
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x1, case 0x1ACDB97B726C3F85, original 0xCDAD86547A9EA034
# | name: edit-36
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

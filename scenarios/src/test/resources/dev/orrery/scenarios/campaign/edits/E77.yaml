# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x669FDA03A13F2EC1 (344 events, orrery 0.9.0+gaefd188)
name: edit-77-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x9
duration: 330ms
network: {deliveries: [{from: c2, to: n1, kind: Query, number: 1, after: 140.358us}, {from: c2, to: n1, kind: Query, number: 7, after: 2ms}, {from: c2, to: n2, kind: Query, number: 1, after: 562.136us}, {from: c2, to: n2, kind: Store, number: 4, after: 5ms}, {from: c3, to: n2, kind: Query, number: 1, after: 2ms}, {from: c3, to: n2, kind: Query, number: 3, after: 2ms}, {from: n2, to: c2, kind: Found, number: 7, after: 2ms}, {from: n3, to: c3, kind: Found, number: 1, after: 2ms}, {from: n3, to: c3, kind: Found, number: 3, after: 2ms}]}
disk: {sync: 1.75ms}
workload: {name: register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c2/1, # 20ms write of key 0: 2
    c3/2, # 40ms read of key 0
    c1/2, # 47.1ms write of key 0: 4
    c3/3, # 63ms write of key 0: 9
    c2/3, # 65.3ms read of key 0
    c1/3, # 72.9ms read of key 0
    c2/4, # 87.3ms read of key 0
    c3/4, # 88.8ms write of key 0: 12
    c1/4, # 94.9ms read of key 0
    c2/5, # 109ms read of key 0
    c3/5, # 116ms write of key 0: 15
    c2/6, # 131ms write of key 0: 17
    c3/6, # 141ms write of key 0: 18
    c1/6, # 137ms write of key 0: 16
    c2/7, # 157ms write of key 0: 20
    c3/7, # 165ms read of key 0
    c2/8, # 183ms read of key 0
    c3/8, # 187ms read of key 0
    c1/8, # 184ms write of key 0: 22
    c2/10, # 226ms read of key 0
    c3/11, # 249ms read of key 0
    c2/11, # 248ms read of key 0
    c1/11, # 250ms write of key 0: 31
    c2/13, # 290ms write of key 0: 38
    c3/13, # 291ms write of key 0: 39
    c1/13, # 296ms read of key 0
    c3/14, # 317ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
# last events:
#   297.392136ms c3 completes its write of 0: 39
#   297.992136ms c1 completes its read of 0: 39
#   317.392136ms c3 invokes read of 0
#   323.142136ms c3 completes its read of 0: 38
# failure rate: 3 of 7 other seeds of the original scenario
# shrunk from: seed 0x9, case 0xB8A12FD5FEDE71E8, original 0xCDAD86547A9EA034
# | name: edit-77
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x70515B950F033A26 (293 events, orrery 0.9.0+gaefd188)
name: edit-35-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x24
duration: 400ms
network: {deliveries: [{from: n3, to: c1, kind: Stored, number: 5, after: 2ms}]}
workload: {name: register, clients: 3, think: 1ms..20ms, only: [
    c1/1, # 18.1ms read of key 0
    c2/4, # 44.9ms write of key 1: 11
    c2/5, # 124ms read of key 0
    c1/3, # 61.7ms read of key 0
    c1/4, # 97.2ms write of key 1: 10
    c1/5, # 148ms write of key 0: 13
    c3/6, # 58.8ms write of key 0: 18
    c2/8, # 153ms read of key 0
    c1/6, # 198ms read of key 0
    c2/9, # 184ms write of key 0: 26
    c1/7, # 237ms read of key 0
    c1/8, # 278ms read of key 0
    c3/8, # 119ms read of key 1
    c1/9, # 336ms read of key 1
    c2/11, # 254ms write of key 0: 32
    c1/10, # 359ms write of key 0: 28
    c3/11, # 178ms write of key 0: 33
    c1/11, # 395ms read of key 0
  ], timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 1}}
faults:
  - delay: {by: {p50: 822.788us, p99: 164.55775ms}, target: {nodes: [n1, n2, n3]}, peers: all}
    at: 0s
    for: 500ms
  - duplicate: {percent: 5%, target: {nodes: [n3]}, peers: all}
    at: 0s
    for: 200ms
  - kill: {target: {nodes: [n3]}, restart-after: 62.009us}
    at: 390ms
# last events:
#   390.062009ms fault f3 ends
#   391.162009ms n3 is replica
#   394.54211ms c1 invokes read of 0
#   397.81585ms c1 completes its read of 0: 32
# failure rate: 3 of 72 other seeds of the original scenario
# shrunk from: seed 0x2A, case 0xECC3CF1C94D73EF6, original 0xF43B52A669E81FC9
# | name: edit-35
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 1ms..20ms, timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 1}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 1ms..20ms, moment: unsynced-write}
# |     every: 100ms..300ms
# |   - duplicate: {percent: 49%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - delay: {by: {p50: 822.788us, p99: 164.55775ms}, peers: all}
# |     at: 0s
# |     for: 2s
# |   - kill: {restart-after: 32.911us..3.291155ms}
# |     every: {period: 131.6462ms..263.2924ms, first: 186.710261ms, times: 100}
# |   - duplicate: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

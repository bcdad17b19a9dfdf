# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0xBB12D977FD586908 (30 events, orrery 0.9.0+gaefd188)
name: edit-40-shrunk
system: {name: quorum-store, nodes: [n2, n3]}
seed: 0x0
duration: 190ms
network: {deliveries: [{from: c2, to: n3, kind: Store, number: 1, lost: true}, {from: c3, to: n3, kind: Query, number: 2, after: 606.764us}]}
workload: {name: register, clients: 3, think: 20ms, only: [
    c3/3, # 60ms write of key 0: 9
    c2/5, # 100ms write of key 0: 14
    c3/9, # 185ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
# last events:
#   100ms c2 invokes write of 0, 14
#   105.02ms c2 completes its write of 0: 14
#   185.02ms c3 invokes read of 0
#   186.626764ms c3 completes its read of 0: 9
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x6C700B68DE5FBC4A, original 0xCDAD86547A9EA034
# | name: edit-40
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

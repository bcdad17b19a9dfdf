# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0xE844376D88322E08 (36 events, orrery 0.9.0+gaefd188)
name: edit-33-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x0
duration: 180ms
network: {deliveries: [{from: n1, to: c1, kind: Found, number: 1, after: 1.89232ms}]}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/4, # 85ms write of key 0: 4
    c1/8, # 170ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
# last events:
#   85.02ms c1 invokes write of 0, 4
#   90.04ms c1 completes its write of 0: 4
#   170.04ms c1 invokes read of 0
#   174.04ms c1 completes its read of 0: 1
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x12728497C6D4E5B4, original 0xCDAD86547A9EA034
# | name: edit-33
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: lost-value
# digest: 0x0E4496095BE70D74 (13 events, orrery 0.9.0+gaefd188)
name: edit-75-shrunk
system: {name: quorum-store, nodes: 1}
seed: 0x0
duration: 41ms
workload: {name: register, clients: 3, think: 20ms, only: [
    c3/1, # 20ms write of key 0: 3
    c2/2, # 40ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
# last events:
#   20ms c3 invokes write of 0, 3
#   24ms c3 completes its write of 0: 3
#   40ms c2 invokes read of 0
#   42ms c2 completes its read of 0: null
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x817BD572A67346D2, original 0xCDAD86547A9EA034
# | name: edit-75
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

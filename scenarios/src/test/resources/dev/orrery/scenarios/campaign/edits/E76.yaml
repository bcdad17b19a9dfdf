# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0xDC45F13F4CAE3987 (53 events, orrery 0.9.0+gaefd188)
name: edit-76-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x0
duration: 140ms
network: {deliveries: [{from: n1, to: c3, kind: Found, number: 2, after: 2ms}, {from: n2, to: c3, kind: Found, number: 3, after: 2ms}]}
workload: {name: register, clients: 3, think: 20ms, only: [
    c3/2, # 40ms write of key 0: 6
    c3/3, # 65ms write of key 0: 9
    c3/6, # 130ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 20ms}
    at: 50ms
# last events:
#   70.04ms c3 completes its write of 0: 9
#   71.1ms n1 is replica
#   130.04ms c3 invokes read of 0
#   135.04ms c3 completes its read of 0: 6
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xFA5A7E82AD6047CE, original 0xCDAD86547A9EA034
# | name: edit-76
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

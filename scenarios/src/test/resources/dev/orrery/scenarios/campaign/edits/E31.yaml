# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-lost-writes
# signature: missed-write
# digest: 0xB486FA27743A797A (96 events, orrery 0.9.0+gaefd188)
name: edit-31-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 120ms
network: {deliveries: [{from: c1, to: n1, kind: Get, number: 1, after: 613.306us}, {from: c1, to: n2, kind: Get, number: 1, after: 353.531us}, {from: c1, to: n2, kind: Put, number: 1, after: 396.046us}, {from: c3, to: n2, kind: Get, number: 1, after: 1.355672ms}, {from: c3, to: n2, kind: Get, number: 2, after: 2.863254ms}, {from: n2, to: n3, kind: Read, number: 3, after: 1.052355ms}, {from: n2, to: n3, kind: Write, number: 1, after: 212.969us}, {from: n3, to: n1, kind: Known, number: 2, after: 577.144us}]}
workload: {name: mv-register, clients: 3, think: 20ms, only: [
    c2/3, # 60ms write of key 0: 8
    c1/4, # 80ms write of key 0: 10
    c3/4, # 80ms write of key 0: 12
    c1/5, # 107ms write of key 0: 13
    c3/5, # 109ms write of key 0: 15
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 100ms
checks: [no-lost-writes]
# last events:
#   103.1ms n1 is joining
#   103.1ms n1 is member
#   106.819465ms c1 invokes write of 0, 13
#   109.375672ms c3 invokes write of 0, 15
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x5FE72834D00C9344, original 0x90C66A118CC73F43
# | name: edit-31
# | system: {name: dynamo-kv, nodes: 3, options: {anti-entropy-every: 100ms, replica-timeout: 40ms, vnodes: 8, partitions: 8, client-retry: 80ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: mv-register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 3}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-resurrection
# signature: no-resurrection
# digest: 0x2C83938CCC6237D1 (154 events, orrery 0.9.0+gaefd188)
name: edit-67-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 180ms
network: {deliveries: [{from: n2, to: c3, kind: Done, number: 2, after: 4ms}, {from: n2, to: n1, kind: Known, number: 1, after: 261.145us}, {from: n3, to: c3, kind: Done, number: 1, after: 2.422781ms}, {from: n3, to: n1, kind: Known, number: 5, after: 3ms}, {from: n3, to: n2, kind: Write, number: 3, lost: true}]}
workload: {name: mv-register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c3/3, # 60ms write of key 0: 9
    c1/4, # 88.3ms write of key 0: 10
    c3/4, # 92ms write of key 0: 12
    c1/5, # 117ms write of key 0: 13
    c3/5, # 122ms write of key 0: 15
    c1/6, # 146ms write of key 0: 16
    c3/6, # 151ms write of key 0: 18
    c1/7, # 175ms write of key 0: 19
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
checks: [no-resurrection]
# last events:
#   151.482781ms c3 invokes write of 0, 18
#   155.341145ms c1 completes its write of 0: null
#   160.502781ms c3 completes its write of 0: null
#   175.341145ms c1 invokes write of 0, 19
# failure rate: 3 of 11 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x4EA38E729CEF5BB9, original 0x90C66A118CC73F43
# | name: edit-67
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

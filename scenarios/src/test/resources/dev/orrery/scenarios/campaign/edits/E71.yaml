# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-lost-writes
# signature: missed-write
# digest: 0x14BE6E874447A8B3 (34 events, orrery 0.9.0+gaefd188)
name: edit-71-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x1
duration: 54ms
network: {deliveries: [{from: n1, to: n2, kind: Write, number: 1, lost: true}]}
workload: {name: mv-register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/2, # 49ms write of key 0: 2
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
checks: [no-lost-writes]
# last events:
#   1.04ms n3 is member
#   20ms c1 invokes write of 0, 1
#   29.02ms c1 completes its write of 0: null
#   49.02ms c1 invokes write of 0, 2
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x1, case 0x2D41C0B96EFC6821, original 0x90C66A118CC73F43
# | name: edit-71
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

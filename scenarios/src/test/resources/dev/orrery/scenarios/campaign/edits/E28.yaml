# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-lost-writes
# signature: missed-write
# digest: 0x7D187BBD4F1FE8E8 (101 events, orrery 0.9.0+gaefd188)
name: edit-28-shrunk
system: {name: dynamo-kv, nodes: 3, options: {client-retry: 80ms}}
seed: 0x0
duration: 300ms
network: {deliveries: [{from: n2, to: n1, kind: Known, number: 2, after: 5ms}]}
workload: {name: mv-register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c2/1, # 20ms read of key 0
    c2/2, # 48ms read of key 0
    c1/3, # 69ms write of key 0: 7
    c3/5, # 100ms write of key 0: 15
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 50ms}
    at: 100ms
  - kill: {target: {nodes: [n3]}}
    at: 1ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 50ms
checks: [no-lost-writes]
# last events:
#   152.1ms n1 is joining
#   152.1ms n1 is member
#   191.02ms c3 completes its write of 0: null
#   297ms c2 completes its read of 0: null
# failure rate: 3 of 5 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x275D342F3A7EC059, original 0x90C66A118CC73F43
# | name: edit-28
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

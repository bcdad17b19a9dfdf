# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-durable
# signature: too-few-replicas
# digest: 0xB6BDAD5E40F7931E (65 events, orrery 0.9.0+gaefd188)
name: edit-66-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 170ms
network: {deliveries: [{from: n3, to: n2, kind: Write, number: 1, after: 2.188816ms}]}
workload: {name: mv-register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/2, # 340ms write of key 0: 2
    c1/3, # 365ms write of key 0: 3
    c1/4, # 390ms write of key 0: 4
    c1/5, # 415ms write of key 0: 5
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n1]}}
    at: 1ms
checks: [replicas-durable]
# last events:
#   390.04ms c1 invokes write of 0, 4
#   395.06ms c1 completes its write of 0: null
#   415.06ms c1 invokes write of 0, 5
#   420.08ms c1 completes its write of 0: null
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xC5EB00719D29A579, original 0x90C66A118CC73F43
# | name: edit-66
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-resurrection
# signature: no-resurrection
# digest: 0x036FEE94C883F151 (190 events, orrery 0.9.0+gaefd188)
name: edit-30-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 350ms
network: {latency: 10ms, deliveries: [{from: n3, to: n2, kind: Write, number: 4, lost: true}]}
workload: {name: mv-register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/2, # 340ms write of key 0: 2
    c1/3, # 441ms write of key 0: 3
    c1/4, # 542ms write of key 0: 4
    c1/5, # 643ms write of key 0: 5
    c1/6, # 744ms write of key 0: 6
    c1/7, # 845ms write of key 0: 7
    c1/8, # 946ms write of key 0: 8
    c1/9, # 1.05s write of key 0: 9
    c1/10, # 1.15s write of key 0: 10
    c1/11, # 1.33s write of key 0: 11
    c1/12, # 1.43s write of key 0: 12
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n1]}}
    at: 1ms
checks: [no-resurrection]
# last events:
#   1.30816s c1 does not know the result of its write of 0: 1 of 2 replicas answered
#   1.32816s c1 invokes write of 0, 11
#   1.40918s c1 completes its write of 0: null
#   1.42918s c1 invokes write of 0, 12
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x72E4A3775BCEC250, original 0x90C66A118CC73F43
# | name: edit-30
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

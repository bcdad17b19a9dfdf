# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: different-predecessor
# digest: 0x2959C88032A9EB5A (430 events, orrery 0.9.0+gaefd188)
name: edit-44-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10, client-retry: 60ms}}
seed: 0x1
duration: 320ms
network: {deliveries: [{from: n2, to: c1, kind: ClientReply, number: 5, lost: true}, {from: n3, to: c1, kind: ClientReply, number: 2, after: 3ms}]}
workload: {name: register, clients: 2, think: 20ms, only: [
    c1/2, # 40ms read of key 0
    c2/2, # 40ms read of key 0
    c1/3, # 76.5ms read of key 0
    c2/3, # 79.5ms read of key 0
    c1/4, # 102ms read of key 0
    c2/4, # 105ms read of key 0
    c2/5, # 130ms read of key 0
    c2/6, # 155ms read of key 0
    c2/7, # 180ms read of key 0
    c1/5, # 127ms read of key 0
    c2/8, # 205ms read of key 0
    c1/6, # 214ms read of key 0
    c2/9, # 230ms read of key 0
    c1/7, # 239ms read of key 0
    c2/10, # 255ms read of key 0
    c1/8, # 264ms read of key 0
    c2/11, # 280ms read of key 0
    c1/9, # 289ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 200ms
checks: [log-matching]
# last events:
#   279.7ms c2 invokes read of 0
#   284.72ms c2 completes its read of 0: null
#   288.64ms c1 invokes read of 0
#   294.364511ms c1 completes its read of 0: null
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x5C7F4FB24A995679, original 0x68E08C6411BD63E8
# | name: edit-44
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: different-entry
# digest: 0x43F299FA199CB8A0 (616 events, orrery 0.9.0+gaefd188)
name: edit-48-shrunk
system: {name: raft-kv, nodes: 3, options: {client-retry: 60ms}}
seed: 0x0
duration: 510ms
network: {deliveries: [{from: c2, to: n1, kind: ClientRequest, number: 6, after: 3ms}, {from: c2, to: n1, kind: ClientRequest, number: 7, after: 2ms}, {from: c2, to: n1, kind: ClientRequest, number: 15, after: 2ms}, {from: c2, to: n3, kind: ClientRequest, number: 1, after: 3ms}, {from: c3, to: n1, kind: ClientRequest, number: 7, after: 2ms}, {from: n1, to: c1, kind: ClientReply, number: 11, after: 5ms}, {from: n1, to: c2, kind: ClientReply, number: 13, after: 3ms}, {from: n1, to: c2, kind: ClientReply, number: 14, after: 7ms}, {from: n1, to: n2, kind: RequestVote, number: 1, after: 2.515596ms}, {from: n1, to: n3, kind: RequestVote, number: 1, after: 4ms}, {from: n2, to: c2, kind: ClientReply, number: 6, after: 16ms}]}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c2/1, # 20ms read of key 0
    c3/1, # 20ms read of key 0
    c2/2, # 229ms read of key 0
    c1/2, # 236ms read of key 0
    c3/2, # 229ms read of key 0
    c2/3, # 257ms read of key 0
    c1/3, # 261ms read of key 0
    c3/3, # 253ms read of key 0
    c2/4, # 283ms read of key 0
    c1/4, # 286ms read of key 0
    c3/4, # 279ms read of key 0
    c2/5, # 310ms read of key 0
    c1/5, # 312ms read of key 0
    c3/5, # 305ms read of key 0
    c2/6, # 336ms read of key 0
    c1/6, # 343ms read of key 0
    c3/6, # 330ms read of key 0
    c2/7, # 362ms read of key 0
    c1/7, # 369ms read of key 0
    c3/7, # 356ms read of key 0
    c2/8, # 387ms read of key 0
    c1/8, # 395ms read of key 0
    c3/8, # 381ms read of key 0
    c2/9, # 414ms read of key 0
    c1/9, # 420ms read of key 0
    c3/9, # 407ms read of key 0
    c2/10, # 445ms read of key 0
    c1/10, # 445ms read of key 0
    c1/11, # 471ms read of key 0
    c3/11, # 452ms read of key 0
    c2/12, # 495ms read of key 0
    c1/12, # 497ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 500ms
checks: [log-matching]
# last events:
#   503.439418ms n1 is follower
#   654.108639ms n1 is pre-candidate
#   656.108639ms n1 is candidate
#   661.563058ms n1 is leader
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x674397A631CE8DC6, original 0x61199064C27B9908
# | name: edit-48
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms}}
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

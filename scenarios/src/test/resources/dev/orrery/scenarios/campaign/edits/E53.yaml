# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: different-entry
# digest: 0x109E021D196B371D (583 events, orrery 0.9.0+gaefd188)
name: edit-53-shrunk
system: {name: raft-kv, nodes: 3, options: {heartbeat: 10ms, client-retry: 60ms}}
seed: 0x0
duration: 670ms
network: {deliveries: [{from: c2, to: n1, kind: ClientRequest, number: 6, after: 3ms}, {from: c2, to: n1, kind: ClientRequest, number: 7, after: 2ms}, {from: c2, to: n1, kind: ClientRequest, number: 15, after: 2ms}, {from: n1, to: c1, kind: ClientReply, number: 11, after: 5ms}, {from: n1, to: c2, kind: ClientReply, number: 4, after: 3ms}, {from: n1, to: c2, kind: ClientReply, number: 13, after: 3ms}, {from: n1, to: c2, kind: ClientReply, number: 14, after: 7ms}, {from: n1, to: c2, kind: ClientReply, number: 15, after: 2ms}, {from: n1, to: n2, kind: RequestVote, number: 1, after: 2.515596ms}, {from: n1, to: n3, kind: RequestVote, number: 1, after: 4ms}, {from: n2, to: c2, kind: ClientReply, number: 6, after: 16ms}, {from: n2, to: n1, kind: AppendEntriesReply, number: 11, after: 5ms}]}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 2, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c2/1, # 20ms read of key 0
    c2/2, # 229ms read of key 0
    c1/2, # 236ms read of key 0
    c2/3, # 254ms read of key 0
    c1/3, # 261ms read of key 0
    c2/4, # 281ms read of key 0
    c1/4, # 287ms read of key 0
    c2/5, # 306ms read of key 0
    c1/5, # 312ms read of key 0
    c2/6, # 332ms read of key 0
    c1/6, # 343ms read of key 0
    c2/7, # 357ms read of key 0
    c1/7, # 369ms read of key 0
    c2/8, # 383ms read of key 0
    c1/8, # 394ms read of key 0
    c2/9, # 411ms read of key 0
    c1/9, # 419ms read of key 0
    c2/10, # 443ms read of key 0
    c1/10, # 445ms read of key 0
    c1/11, # 472ms read of key 0
    c2/11, # 470ms read of key 0
    c1/12, # 499ms read of key 0
    c2/12, # 495ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 500ms
checks: [log-matching]
# last events:
#   503.655038ms n1 is follower
#   654.324259ms n1 is pre-candidate
#   656.324259ms n1 is candidate
#   662.46449ms n1 is leader
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x04B1CB1F9BD0620F, original 0x61199064C27B9908
# | name: edit-53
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

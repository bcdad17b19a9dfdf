# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: election-safety
# signature: election-safety
# digest: 0xC3176D780D7D8516 (67 events, orrery 0.9.0+gaefd188)
name: edit-19-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
duration: 160ms
network: {deliveries: [{from: n3, to: n2, kind: RequestPreVoteReply, number: 1, lost: true}]}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 92.989269ms}
    at: 1ms
  - partition: {target: {nodes: [n3]}}
    at: 100ms
    for: 50ms
checks: [election-safety]
# last events:
#   141.111737ms n2 is pre-candidate
#   143.111737ms n2 is candidate
#   147.151737ms n2 is leader
#   150ms fault f2 ends
# failure rate: 3 of 5 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x0CAE003BA2D93DD3, original 0x61199064C27B9908
# | name: edit-19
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

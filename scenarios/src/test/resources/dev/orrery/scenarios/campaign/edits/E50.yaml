# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: different-entry
# digest: 0x0C472A6B2D83BB14 (118 events, orrery 0.9.0+gaefd188)
name: edit-50-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
duration: 220ms
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/2, # 40ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - partition: {target: {nodes: [n1]}}
    at: 100ms
    for: 50ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 200ms
checks: [log-matching]
# last events:
#   201ms n1 boots again
#   201ms n1 is recovering
#   201ms fault f2 ends
#   202.1ms n1 is follower
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x1CD3D22770EF7AC7, original 0x1AC07AA6CDC9EC69
# | name: edit-50
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# |   - kill: {restart-after: 1ms..20ms, moment: unsynced-write}
# |     every: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: one-vote-per-term
# signature: vote-changed
# digest: 0x295346988230301C (117 events, orrery 0.9.0+gaefd188)
name: edit-41-shrunk
system: {name: raft-kv, nodes: [n1, n3], options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x19
duration: 340ms
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c1/6, # 190ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 290ms
  - kill: {target: {nodes: [n3]}, restart-after: 1ms, moment: unsynced-write}
    at: 200ms
checks: [one-vote-per-term]
# last events:
#   338.440064ms n3 boots again
#   338.440064ms n3 is recovering
#   338.440064ms fault f1 ends
#   339.540064ms n3 is follower
# failure rate: 3 of 20 other seeds of the original scenario
# shrunk from: seed 0x1, case 0x8B2F29474E5B9D17, original 0x1AC07AA6CDC9EC69
# | name: edit-41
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

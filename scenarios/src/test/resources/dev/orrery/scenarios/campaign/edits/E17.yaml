# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: one-vote-per-term
# signature: vote-forgotten
# digest: 0x8BD68904B65C3A39 (43 events, orrery 0.9.0+gaefd188)
name: edit-17-shrunk
system: {name: raft-kv, nodes: [n1, n3], options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
duration: 110ms
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 100ms
checks: [one-vote-per-term]
# last events:
#   101ms n3 boots again
#   101ms n3 is recovering
#   101ms fault f1 ends
#   102.1ms n3 is follower
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x4F0206DDDCAA08F1, original 0x1AC07AA6CDC9EC69
# | name: edit-17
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

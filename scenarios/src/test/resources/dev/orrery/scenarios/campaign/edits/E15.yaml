# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: leader-completeness
# signature: electable-without-entry
# digest: 0xF5AADA2A8AF7B437 (31 events, orrery 0.9.0+gaefd188)
name: edit-15-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
duration: 61ms
network: {deliveries: [{from: n1, to: n2, kind: RequestVote, number: 1, after: 2.515596ms}, {from: n1, to: n3, kind: AppendEntries, number: 1, after: 860.445us}, {from: n1, to: n3, kind: RequestVote, number: 1, after: 4.404835ms}]}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
checks: [leader-completeness]
# last events:
#   52.786727ms n1 is candidate
#   53.274801ms n2 is pre-candidate
#   55.274801ms n2 is follower
#   58.342323ms n1 is leader
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xF409EEBFABA5E39D, original 0x1AC07AA6CDC9EC69
# | name: edit-15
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: majority-of-votes
# signature: majority-of-votes
# digest: 0x5B0BD8EFE3E07A22 (18 events, orrery 0.9.0+gaefd188)
name: edit-43-shrunk
system: {name: raft-kv, nodes: 2, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
duration: 57ms
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
checks: [majority-of-votes]
# last events:
#   52.786727ms n1 is candidate
#   53.274801ms n2 is pre-candidate
#   54.806727ms n2 is follower
#   56.826727ms n1 is leader
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x9548F6839B8CB636, original 0x1AC07AA6CDC9EC69
# | name: edit-43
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

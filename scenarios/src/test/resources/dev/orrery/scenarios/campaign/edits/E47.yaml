# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: one-vote-per-term
# signature: voted-twice
# digest: 0x20EC758F049DA2F2 (17 events, orrery 0.9.0+gaefd188)
name: edit-47-shrunk
system: {name: raft-kv, nodes: [n2, n3], options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x9
duration: 45ms
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
checks: [one-vote-per-term]
# last events:
#   40.543734ms n2 is pre-candidate
#   41.332277ms n3 is pre-candidate
#   42.543734ms n2 is candidate
#   43.332277ms n3 is candidate
# failure rate: 3 of 13 other seeds of the original scenario
# shrunk from: seed 0x9, case 0xD7C8338F80655A02, original 0x61199064C27B9908
# | name: edit-47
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: majority-of-votes
# signature: majority-of-votes
# digest: 0x80DD08BED0C646D0 (19 events, orrery 0.9.0+gaefd188)
name: edit-20-shrunk
system: {name: raft-kv, nodes: 2, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x3DFAC8CB7E935A12
duration: 21ms
network: {latency: 10ms}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
checks: [majority-of-votes]
# last events:
#   49.378825ms n1 is pre-candidate
#   67.08727ms n2 is candidate
#   69.378825ms n1 is candidate
#   88.10727ms n2 is leader
# failure rate: 3 of 16 other seeds of the original scenario
# shrunk from: seed 0x6, case 0x4D873D9C0C43FBB0, original 0x61199064C27B9908
# | name: edit-20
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

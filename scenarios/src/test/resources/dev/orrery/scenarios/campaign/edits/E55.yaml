# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-catch-up
# signature: replicas-catch-up
# digest: 0x7DB8F383764CBC4A (172 events, orrery 0.9.0+gaefd188)
name: edit-55-shrunk
system: {name: raft-kv, nodes: 2, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x2
duration: 2.1s
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
heal: {at: 2s, core: all, converge-within: 900ms}
checks: [replicas-catch-up]
# last events:
#   61.549964ms n1 is leader
#   91.52ms c1 completes its read of 0: null
#   144.840413ms n2 is pre-candidate
#   2s fault heal, heal: the core n1 and n2 is healed
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x2, case 0xF7B2B2CB083DC8C6, original 0x61199064C27B9908
# | name: edit-55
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

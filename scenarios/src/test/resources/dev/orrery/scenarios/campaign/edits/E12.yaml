# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: state-machine-safety
# signature: different-snapshot
# digest: 0x239871513B58809E (262 events, orrery 0.9.0+gaefd188)
name: edit-12-shrunk
system: {name: raft-kv, nodes: [n1, n3], options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10}}
seed: 0x0
duration: 300ms
workload: {name: register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms write of key 1: 1
    c2/1, # 20ms write of key 1: 2
    c3/1, # 20ms write of key 0: 3
    c2/2, # 111ms write of key 0: 5
    c1/2, # 110ms write of key 0: 4
    c3/2, # 113ms write of key 1: 6
    c2/3, # 138ms write of key 1: 8
    c1/3, # 135ms write of key 1: 7
    c3/3, # 138ms write of key 1: 9
    c2/4, # 163ms write of key 1: 11
    c3/4, # 163ms write of key 0: 12
    c2/5, # 188ms write of key 1: 14
    c1/4, # 160ms write of key 0: 10
    c3/5, # 188ms write of key 1: 15
    c1/5, # 185ms write of key 1: 13
    c2/6, # 213ms write of key 1: 17
    c3/6, # 213ms write of key 1: 18
    c1/6, # 210ms write of key 0: 16
  ], timeout: 300ms, keys: {count: 2}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 200ms
checks: [state-machine-safety]
# last events:
#   249.418459ms n1 is leader
#   281.12ms c1 completes its write of 0: null
#   284.14ms c2 completes its write of 1: null
#   287.16ms c3 completes its write of 1: null
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xAD4E79A5E975EEF8, original 0x68E08C6411BD63E8
# | name: edit-12
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10, client-retry: 60ms}}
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

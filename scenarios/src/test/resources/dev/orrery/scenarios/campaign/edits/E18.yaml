# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: state-machine-safety
# signature: snapshot-contradicts-log
# digest: 0xC34D73154492819B (464 events, orrery 0.9.0+gaefd188)
name: edit-18-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10}}
seed: 0xAEB79AB52C84DDF0
duration: 500ms
network: {latency: 10ms}
workload: {name: register, clients: 3, think: 20ms, only: [
    c2/2, # 40ms read of key 0
    c3/2, # 40ms read of key 0
    c1/2, # 40ms read of key 0
    c2/3, # 204ms read of key 0
    c3/3, # 185ms read of key 0
    c1/3, # 184ms read of key 0
    c2/4, # 266ms read of key 0
    c3/4, # 254ms read of key 0
    c1/4, # 245ms read of key 0
    c3/5, # 324ms read of key 0
    c2/5, # 327ms read of key 0
    c1/5, # 306ms read of key 0
    c3/6, # 388ms read of key 0
    c2/6, # 388ms read of key 0
    c1/6, # 367ms read of key 0
    c3/7, # 449ms read of key 0
    c2/7, # 449ms read of key 0
    c1/7, # 428ms read of key 0
    c1/8, # 489ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n3]}}
    at: 500ms
checks: [state-machine-safety]
# last events:
#   585.809099ms n2 is pre-candidate
#   595.266345ms n1 is candidate
#   606.286345ms n2 is follower
#   617.306345ms n1 is leader
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x0C48B9D54B974586, original 0x68E08C6411BD63E8
# | name: edit-18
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

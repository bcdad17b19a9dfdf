# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: leader-completeness
# signature: leader-without-entry
# digest: 0x2BE3BD255B39F0A6 (405 events, orrery 0.9.0+gaefd188)
name: edit-52-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, pre-vote: false, snapshot-after: 4, hand-over: exit, async-storage: false, apply-time: 1ms..20ms}}
seed: 0x5
duration: 410ms
network: {deliveries: [{from: n3, to: n2, kind: AppendEntries, number: 1, lost: true}]}
disk: {sync: 1.75ms}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/3, # 60ms read of key 0
    c1/4, # 90ms read of key 0
    c1/5, # 120ms read of key 0
    c1/6, # 150ms read of key 0
    c1/7, # 180ms read of key 0
    c1/8, # 210ms read of key 0
    c1/9, # 240ms read of key 0
    c1/10, # 270ms read of key 0
  ], timeout: 10ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - partition: {target: {nodes: [n3]}}
    at: 343ms
    for: 1ms
  - stop: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 340ms
checks: [leader-completeness]
# last events:
#   385.007977ms n3 is candidate
#   390.547977ms n3 is leader
#   403.615787ms n3 is follower
#   406.385787ms n2 is leader
# failure rate: 3 of 15 other seeds of the original scenario
# shrunk from: seed 0xF, case 0xFD1BAC7019E6C97B, original 0xA65FAFD4F65B67BA
# | name: edit-52
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-entries: 20, max-inflight: 80, pre-vote: false, check-quorum: true, snapshot-after: 4, snapshot-keep: 3, snapshot-chunk: 640, membership: joint, learners: false, hand-over: exit, async-storage: false, group-commit: true, apply-time: 1ms..20ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 5%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 10ms, keys: {count: 2}, mix: {read: 12, write: 7, cas: 10, delete: 0}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# |   - partition: {shape: bridge, target: {role: leader}}
# |     every: {period: 20ms..21.25ms, first: 20ms, times: 100}
# |     for: 19.999999ms
# |   - kill: {restart-after: 4.547638ms}
# |     when: {role: leader, times: 100}
# |   - transfer-leadership: {target: {nodes: [n2]}}
# |     at: 750ms
# |   - partition: {target: {mode: all}, direction: from}
# |     at: 662.683638ms
# |     for: 375ms
# |   - pause: {target: {mode: all}}
# |     at: 912.019149ms
# |     for: 125.299355ms
# |   - transfer-leadership: {target: {nodes: [n1]}}
# |     at: 1.5s
# |   - transfer-leadership: {target: {nodes: [n1]}}
# |     at: 2.25s
# |   - stop: {target: {mode: minority}, restart-after: 9.217168ms}
# |     every: {period: 40.167712ms..80.335424ms, first: 72.520126ms, times: 16}
# |   - pause: {target: {nodes: [c1, c2, c3], mode: one}}
# |     every: {period: 111.020475ms..222.04095ms, first: 206.659603ms, times: 100}
# |     for: 111.020474ms
# |   - reorder: {percent: 7%, by: 15ms..60ms, peers: all}
# |     at: 0s
# |     for: 3s

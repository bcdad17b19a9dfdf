# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: leader-completeness
# signature: electable-without-entry
# digest: 0x0A0E7A1F3DE3570C (53 events, orrery 0.9.0+gaefd188)
name: edit-45-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-inflight: 80}}
seed: 0xF
duration: 87ms
workload: {name: register, clients: 3, think: 20ms, only: [
    c2/4, # 80ms read of key 0
    c3/4, # 80ms read of key 0
  ], timeout: 10ms, keys: {count: 1}, mix: {read: 1}}
checks: [leader-completeness]
# last events:
#   58.977642ms n2 is candidate
#   63.017642ms n2 is leader
#   80ms c2 invokes read of 0
#   80ms c3 invokes read of 0
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0xF, case 0x5CAB5CFB93BD83FC, original 0xA65FAFD4F65B67BA
# | name: edit-45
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: different-predecessor
# digest: 0x411ED7281516A864 (114 events, orrery 0.9.0+gaefd188)
name: edit-42-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, pre-vote: false}}
seed: 0x11
duration: 400ms
network: {latency: 10ms, deliveries: [{from: n3, to: n2, kind: RequestVoteReply, number: 1, after: 26ms}, {from: n2, to: n1, kind: AppendEntries, number: 1, lost: true}, {from: n2, to: n3, kind: AppendEntries, number: 1, after: 20ms}]}
disk: {sync: 1.75ms}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 92ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 60ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 160ms
  - kill: {target: {nodes: [n2]}, restart-after: 1ms}
    at: 160ms
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 200ms
checks: [log-matching]
# last events:
#   298.568755ms n3 is follower
#   360.95881ms n3 is candidate
#   384.49881ms n3 is leader
#   394.49881ms n2 is follower
# failure rate: 3 of 7 other seeds of the original scenario
# shrunk from: seed 0xC, case 0xED788E6B5D1D3D2E, original 0x3FC0C7A0907E596C
# | name: edit-42
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-entries: 20, max-inflight: 4, pre-vote: false, leader-stickiness: true, reads: read-index, membership: joint, learners: false, hand-over: stop, async-storage: false, apply-time: 1ms..20ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 5%, duplicate: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 1, think: 20ms, timeout: 92ms, keys: {count: 2}, mix: {read: 3, write: 1, cas: 4, delete: 0}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# |   - duplicate: {percent: 73%, peers: all}
# |     at: 0s
# |     for: 3s
# |   - delay: {by: {p50: 2.069347ms, p99: 413.86945ms}, peers: all}
# |     at: 0s
# |     for: 3s
# |   - kill: {target: {role: leader}, restart-after: 82.773us..8.277389ms}
# |     every: {period: 49.457482ms..98.914964ms, first: 83.551574ms, times: 100}
# |   - pause: {target: {role: leader}}
# |     every: {period: 626.528762ms..1.253057524s, first: 1.20605952s, times: 95}
# |     for: 238.621816ms
# |   - kill: {target: {mode: minority}, restart-after: 28.823221ms}
# |     when: {role: candidate, after: 0s..26.987576ms, times: 16}
# |   - partition: {target: {role: leader}, direction: to}
# |     every: {period: 1.785765875s, first: 1.982828827s, times: 100}
# |     for: 446.492517ms
# |   - partition: {target: {role: leader}}
# |     every: {period: 1.785765875s, first: 1.822265215s, times: 100}
# |     for: 518.541275ms
# |   - partition: {shape: bridge, target: {role: leader}}
# |     every: {period: 1.785765875s, first: 1.87524621s, times: 100}
# |     for: 351.897541ms

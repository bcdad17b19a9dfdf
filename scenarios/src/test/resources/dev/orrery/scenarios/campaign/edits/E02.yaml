# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: one-vote-per-term
# signature: <node> voted twice in term <n>: for <node> and for <node>
# digest: 0x77A424957BA522FD (13 events, orrery 0.4.0+g705892e)
name: edit-02-shrunk
system: {name: raft-kv, nodes: 2, options: {election-timeout: 40ms..80ms, pre-vote: false}}
seed: 0x0
duration: 55ms
network: {deliveries: [{from: n1, to: n2, kind: RequestVote, number: 1, after: 2.515596ms}]}
workload: {name: register, clients: 1, think: 20ms, only: [c1/1], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
checks: [one-vote-per-term]
# last events:
#   20us n2 is follower
#   20ms c1 invokes read of 0
#   50.786727ms n1 is candidate
#   53.274801ms n2 is candidate
# shrunk from: seed 0x0, case 0x118F2C5A9990FCB0
# | name: edit-02
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, pre-vote: false, client-retry: 60ms}}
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

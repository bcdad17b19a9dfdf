# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: key <n>: read #<n> by <node> returned <n>, which write #<n> by <node> had replaced with <n> before the read started
# digest: 0x9EB41742FD244BE9 (1088 events, orrery 0.4.0+g705892e)
name: edit-03-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, reads: read-index, apply-time: 10ms..120ms, client-retry: 60ms}}
seed: 0x9
duration: 2s
network: {deliveries: [{from: c2, to: n2, kind: ClientRequest, number: 7, after: 278.388us}, {from: c2, to: n2, kind: ClientRequest, number: 8, after: 3.800076ms}, {from: c2, to: n2, kind: ClientRequest, number: 9, after: 267.594us}, {from: c2, to: n2, kind: ClientRequest, number: 10, after: 2.437006ms}, {from: c2, to: n2, kind: ClientRequest, number: 11, after: 2.94803ms}, {from: c2, to: n2, kind: ClientRequest, number: 12, after: 670.881us}, {from: c2, to: n3, kind: ClientRequest, number: 19, after: 109.815us}, {from: c2, to: n3, kind: ClientRequest, number: 20, after: 6.841607ms}, {from: c2, to: n3, kind: ClientRequest, number: 21, after: 4.045002ms}, {from: c2, to: n3, kind: ClientRequest, number: 22, after: 578.265us}, {from: c2, to: n3, kind: ClientRequest, number: 23, after: 1.937144ms}, {from: c2, to: n3, kind: ClientRequest, number: 24, after: 2.905259ms}, {from: c3, to: n2, kind: ClientRequest, number: 4, after: 2.030738ms}, {from: c3, to: n2, kind: ClientRequest, number: 5, after: 937.445us}, {from: c3, to: n2, kind: ClientRequest, number: 6, after: 562.775us}, {from: c3, to: n2, kind: ClientRequest, number: 7, after: 1.718674ms}, {from: c3, to: n2, kind: ClientRequest, number: 8, after: 1.330818ms}, {from: c3, to: n2, kind: ClientRequest, number: 9, after: 1.411887ms}, {from: n1, to: n2, kind: RequestPreVoteReply, number: 2, after: 658.557us}, {from: n1, to: n2, kind: RequestPreVoteReply, number: 3, after: 1.012735ms}, {from: n1, to: n2, kind: RequestVoteReply, number: 1, lost: true}, {from: n1, to: n3, kind: AppendEntriesReply, number: 8, after: 3.02097ms}, {from: n1, to: n3, kind: AppendEntriesReply, number: 9, after: 2.73872ms}, {from: n1, to: n3, kind: AppendEntriesReply, number: 10, after: 489.897us}, {from: n2, to: c1, kind: ClientReply, number: 4, after: 671.845us}, {from: n2, to: c1, kind: ClientReply, number: 5, after: 606.352us}, {from: n2, to: c1, kind: ClientReply, number: 6, after: 2.748991ms}, {from: n2, to: n1, kind: AppendEntries, number: 24, after: 3.184456ms}, {from: n2, to: n1, kind: AppendEntries, number: 25, after: 148.611us}, {from: n3, to: c2, kind: ClientReply, number: 17, after: 2.48283ms}, {from: n3, to: n1, kind: AppendEntries, number: 7, after: 5.280998ms}, {from: n3, to: n1, kind: AppendEntries, number: 8, after: 3.14318ms}, {from: n3, to: n1, kind: AppendEntries, number: 9, after: 1.917253ms}]}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 3, think: 20ms, only: [c1/1, c2/1, c3/1, c3/3, c1/2, c2/2, c2/3, c3/4, c2/4, c3/5, c2/5, c1/3, c2/6, c3/6, c1/4, c1/5, c2/7, c3/8, c2/8, c1/7, c3/9, c1/8, c2/9, c1/9, c2/10, c3/11, c2/11, c1/11, c3/13, c2/12, c2/13, c2/14, c1/14, c3/15, c2/15, c1/15, c2/16, c2/17, c1/17, c2/18], timeout: 300ms, keys: {count: 2}}
faults:
  - partition: {target: {nodes: [n3]}}
    at: 1ms
    for: 290ms
  - partition: {target: {nodes: [n2]}}
    at: 470ms
    for: 100ms
  - partition: {target: {nodes: [n3]}}
    at: 1.1s
    for: 100ms
checks: [linearizable]
# last events:
#   1.156856156s n1 is pre-candidate
#   1.158856156s n1 is candidate
#   1.16461996s n1 is leader
#   1.175745019s c2 completes its read of 1: 31
# shrunk from: seed 0x9, case 0xCD188A2145E528A5
# | name: edit-03
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, reads: read-index, apply-time: 10ms..120ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

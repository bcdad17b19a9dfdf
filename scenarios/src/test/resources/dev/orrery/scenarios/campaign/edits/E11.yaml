# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-catch-up
# signature: replicas-catch-up
# digest: 0x20DCA3CB9D5DD4D5 (1433 events, orrery 0.9.0+gaefd188)
name: edit-11-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, pre-vote: false, leader-stickiness: true}}
seed: 0x3
duration: 2.1s
network: {latency: 10ms}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/3, # 60ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - partition: {target: {nodes: [n1]}}
    at: 200ms
    for: 50ms
heal: {at: 2s, core: [n1, n2], converge-within: 900ms}
checks: [replicas-catch-up]
# last events:
#   203.52ms c1 completes its read of 0: null
#   250ms fault f1 ends
#   259.180737ms n1 is candidate
#   2s fault heal, heal: the core n1 and n2 is healed
# failure rate: 3 of 11 other seeds of the original scenario
# shrunk from: seed 0x36, case 0x8B1FADBB37723E01, original 0x402EB1CA036ACB69
# | name: edit-11
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-inflight: 10, pre-vote: false, leader-stickiness: true, membership: joint, learners: false, hand-over: exit, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - transfer-leadership: {target: {nodes: [n3]}}
# |     at: 1.334304785s
# |   - kill: {target: {nodes: [n3]}}
# |     at: 1.334765836s
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# |   - clog: {strategy: swizzle, target: {nodes: [c2]}}
# |     every: {period: 90.934207ms..181.868414ms, first: 148.233327ms, times: 100}
# |     for: 90.934206ms
# |   - kill: {target: {nodes: [n3]}}
# |     at: 2s
# | heal: {at: 2s, core: [n1, n2], converge-within: 900ms}

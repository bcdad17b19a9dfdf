# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery: <n> elections were started
# digest: 0xF0D2BC1C06C89569 (611 events, orrery 0.9.0+gaefd188)
name: edit-54-shrunk
system: {name: raft-kv, nodes: 2, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, check-quorum: true, leader-stickiness: true, reads: lease, lease: 30ms}}
seed: 0x12
duration: 2.6s
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c1/2, # 340ms read of key 0
    c1/3, # 660ms read of key 0
    c1/4, # 980ms read of key 0
    c1/5, # 1.3s read of key 0
    c1/6, # 1.62s read of key 0
    c1/7, # 1.94s read of key 0
    c1/8, # 2.26s read of key 0
    c1/9, # 2.58s read of key 0
    c1/10, # 2.9s read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
heal: {at: 2s, core: all, converge-within: 900ms}
# last events:
#   3.054529689s n1 is candidate
#   3.056549689s n2 is follower
#   3.058569689s n1 is leader
#   3.058569689s n1 is follower
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x12, case 0xE78BCCCDAEC0C6D1, original 0x67CD46997BAA4B9B
# | name: edit-54
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-inflight: 2, check-quorum: true, leader-stickiness: true, reads: lease, lease: 30ms, snapshot-after: 80, membership: joint, learners: false, hand-over: stop, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - add-node: {}
# |     at: 1.008476795s
# |   - remove-node: {target: {nodes: [n3]}, leave-after: 321.477us}
# |     at: 1.008476795s
# | heal: {at: 2s, core: all, converge-within: 900ms}

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery: <n> elections were started
# digest: 0x96C96BAEF0485EC8 (193 events, orrery 0.9.0+gaefd188)
name: edit-14-shrunk
system: {name: raft-kv, nodes: [n1, n3]}
seed: 0x0
duration: 2.1s
network: {latency: 10ms}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c1/6, # 409ms read of key 0
    c1/7, # 470ms read of key 0
    c1/8, # 790ms read of key 0
    c1/9, # 1.11s read of key 0
    c1/10, # 1.43s read of key 0
    c1/11, # 1.75s read of key 0
    c1/12, # 2.07s read of key 0
    c1/13, # 2.39s read of key 0
    c1/14, # 2.71s read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}}
    at: 500ms
heal: {at: 2s, core: all, converge-within: 900ms}
# last events:
#   3.00954s c1 fails with its read of 0: no server answered in time
#   3.034741294s n1 is pre-candidate
#   3.054741294s n1 is candidate
#   3.065761294s n3 is follower
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x8F59CAEAEFFFD33D, original 0x61199064C27B9908
# | name: edit-14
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

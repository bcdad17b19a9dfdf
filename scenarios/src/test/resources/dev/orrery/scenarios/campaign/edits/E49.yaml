# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: availability
# signature: no-recovery
# digest: 0xEC95F30109080C65 (159 events, orrery 0.9.0+gaefd188)
name: edit-49-shrunk
system: {name: raft-kv, nodes: 1, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x0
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
#   2.56s c1 fails with its read of 0: no server answered in time
#   2.58s c1 invokes read of 0
#   2.88s c1 fails with its read of 0: no server answered in time
#   2.9s c1 invokes read of 0
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x3BBF30C4DF1FD67A, original 0x61199064C27B9908
# | name: edit-49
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

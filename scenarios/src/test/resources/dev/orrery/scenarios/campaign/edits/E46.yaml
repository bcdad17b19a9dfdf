# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-catch-up
# signature: replicas-catch-up
# digest: 0x462B38A47B42FFCF (2531 events, orrery 0.9.0+gaefd188)
name: edit-46-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms}}
seed: 0x2
duration: 2.9s
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 92.989269ms}
    at: 1ms
  - partition: {target: {nodes: [n3]}}
    at: 100ms
    for: 50ms
heal: {at: 2s, core: all, converge-within: 900ms}
checks: [replicas-catch-up]
# last events:
#   139.93906ms n2 is leader
#   150ms fault f2 ends
#   320ms c1 fails with its read of 0: no server answered in time
#   2s fault heal, heal: the core n1, n2 and n3 is healed
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x3BD6BE234071ED70, original 0x61199064C27B9908
# | name: edit-46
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

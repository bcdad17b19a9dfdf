# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-durable
# signature: lost-in-restart
# digest: 0x3D55A883271C110B (29 events, orrery 0.9.0+gaefd188)
name: edit-68-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x1
duration: 54ms
workload: {name: mv-register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n3]}}
    at: 1ms
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 50ms
checks: [replicas-durable]
# last events:
#   51ms n1 is recovering
#   51ms fault f2 ends
#   53.1ms n1 is joining
#   53.1ms n1 is member
# failure rate: 3 of 7 other seeds of the original scenario
# shrunk from: seed 0x1, case 0xE371538148A27172, original 0x90C66A118CC73F43
# | name: edit-68
# | system: {name: dynamo-kv, nodes: 3, options: {anti-entropy-every: 100ms, replica-timeout: 40ms, vnodes: 8, partitions: 8, client-retry: 80ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: mv-register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 3}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

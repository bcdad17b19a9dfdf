# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-lost-writes
# signature: missed-write
# digest: 0x9F1F77A82C7356DD (87 events, orrery 0.9.0+gaefd188)
name: edit-69-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 390ms
network: {latency: 10ms}
workload: {name: mv-register, clients: 2, think: 20ms, only: [
    c1/12, # 240ms write of key 0: 23
    c2/8, # 160ms write of key 0: 16
    c1/13, # 341ms write of key 0: 25
    c2/9, # 261ms write of key 0: 18
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
checks: [no-lost-writes]
# last events:
#   261.02ms c2 invokes write of 0, 18
#   321.02ms c1 completes its write of 0: null
#   341.02ms c1 invokes write of 0, 25
#   342.04ms c2 completes its write of 0: null
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xB64C77E2D978E3E7, original 0x90C66A118CC73F43
# | name: edit-69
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

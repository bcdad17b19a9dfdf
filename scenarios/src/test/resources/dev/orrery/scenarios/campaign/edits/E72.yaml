# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: replicas-durable
# signature: too-few-replicas
# digest: 0xED6A8EF90843A65A (47 events, orrery 0.9.0+gaefd188)
name: edit-72-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x0
duration: 59ms
workload: {name: mv-register, clients: 2, think: 20ms, only: [
    c2/1, # 20ms write of key 0: 2
    c2/2, # 49ms write of key 0: 4
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
checks: [replicas-durable]
# last events:
#   20ms c2 invokes write of 0, 2
#   29.02ms c2 completes its write of 0: null
#   49.02ms c2 invokes write of 0, 4
#   58.04ms c2 completes its write of 0: null
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x0B9E723CDA2C8F64, original 0x90C66A118CC73F43
# | name: edit-72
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0xCC96E4815EDFB397 (59 events, orrery 0.9.0+gaefd188)
name: edit-39-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x24
duration: 140ms
network: {deliveries: [{from: n1, to: c2, kind: Found, number: 2, after: 2ms}]}
workload: {name: register, clients: 2, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c1/2, # 42ms write of key 0: 3
    c1/6, # 127ms write of key 0: 11
    c2/7, # 140ms read of key 0
    c2/8, # 162ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 3, write: 2}}
faults:
  - disk-stall: {target: {nodes: [n2, n3]}}
    at: 130ms
    for: 50ms
# last events:
#   140ms c2 invokes read of 0
#   142ms c2 completes its read of 0: 11
#   162ms c2 invokes read of 0
#   164ms c2 completes its read of 0: 3
# failure rate: 3 of 11 other seeds of the original scenario
# shrunk from: seed 0x24, case 0x6A370488A7FCB9A7, original 0xD072CA5AB2A6B820
# | name: edit-39
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 1}, mix: {read: 3, write: 2}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - disk-stall: {target: {mode: majority}}
# |     every: {period: 91.998774ms..183.997548ms, first: 132.354611ms, times: 15}
# |     for: 91.998773ms
# |   - kill: {restart-after: 523.3189ms}
# |     every: {period: 523.318901ms..1.046637802s, first: 767.27829ms, times: 5}
# |   - reorder: {percent: 7%, by: 75ms..300ms, peers: all}
# |     at: 0s
# |     for: 2s
# |   - duplicate: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

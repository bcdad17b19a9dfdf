# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x331DB76FA0AE0DDE (145 events, orrery 0.9.0+gaefd188)
name: edit-34-shrunk
system: {name: quorum-store, nodes: 3}
seed: 0x2E
duration: 21ms
workload: {name: register, clients: 2, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c2/2, # 40ms read of key 0
    c1/2, # 45ms read of key 0
    c1/3, # 92ms write of key 0: 5
    c1/4, # 117ms write of key 0: 7
    c1/5, # 142ms read of key 0
    c2/7, # 144ms write of key 0: 14
    c1/7, # 184ms write of key 0: 13
    c2/8, # 169ms write of key 0: 16
    c2/10, # 214ms write of key 0: 20
    c1/10, # 249ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - reorder: {percent: 7%, by: 75ms..300ms, target: {nodes: [n1, n2, n3]}, peers: all}
    at: 0s
    for: 500ms
# last events:
#   214.04ms c2 invokes write of 0, 20
#   226.515378ms c2 completes its write of 0: 20
#   249.08ms c1 invokes read of 0
#   251.08ms c1 completes its read of 0: 13
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x24, case 0xBE8F675144FFA5D9, original 0xD072CA5AB2A6B820
# | name: edit-34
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

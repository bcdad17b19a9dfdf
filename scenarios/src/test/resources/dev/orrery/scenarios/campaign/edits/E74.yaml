# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x8194001D8D28DAAB (78 events, orrery 0.9.0+gaefd188)
name: edit-74-shrunk
system: {name: quorum-store, nodes: [n2]}
seed: 0x2
duration: 230ms
network: {deliveries: [{from: n2, to: c3, kind: Found, number: 10, after: 5ms}]}
workload: {name: register, clients: 3, think: 1ms..20ms, only: [
    c3/2, # 35.2ms write of key 0: 6
    c1/3, # 33.8ms write of key 0: 7
    c3/3, # 53.2ms read of key 0
    c3/4, # 57.5ms read of key 0
    c3/5, # 62.8ms write of key 0: 15
    c1/4, # 53.6ms write of key 0: 10
    c3/6, # 83.8ms write of key 0: 18
    c1/5, # 72.4ms write of key 0: 13
    c3/7, # 101ms write of key 0: 21
    c3/8, # 117ms read of key 0
    c3/9, # 135ms read of key 0
    c2/7, # 111ms write of key 0: 20
    c3/10, # 150ms write of key 0: 30
    c3/13, # 181ms read of key 0
    c3/14, # 200ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n2]}, restart-after: 1ms}
    at: 200ms
# last events:
#   201ms n2 is recovering
#   201ms fault f1 ends
#   202.1ms n2 is replica
#   226.536ms c3 completes its read of 0: 20
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x12, case 0x8CC7897124FA26D2, original 0xA0536FDCFFAA7E3C
# | name: edit-74
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 1ms..20ms, timeout: 300ms, keys: {count: 4}, mix: {read: 3, write: 1}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 1ms..20ms, moment: unsynced-write}
# |     every: 100ms..300ms
# |   - kill: {restart-after: 193.550934ms}
# |     every: {period: 676.869198ms, first: 705.114773ms, times: 100}
# |   - kill: {target: {mode: majority}, restart-after: 439.454531ms}
# |     every: {period: 676.869198ms, first: 763.667271ms, times: 100}
# |   - duplicate: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

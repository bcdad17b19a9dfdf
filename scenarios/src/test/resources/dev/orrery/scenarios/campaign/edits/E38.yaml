# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: garbage-value
# digest: 0xDA41C54F45982F8B (73 events, orrery 0.9.0+gaefd188)
name: edit-38-shrunk
system: {name: quorum-store, nodes: [n1, n3]}
seed: 0x12
duration: 560ms
network: {deliveries: [{from: c1, to: n3, kind: Query, number: 2, after: 3.521164ms}, {from: c1, to: n3, kind: Store, number: 2, after: 2.931286ms}]}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/2, # 45ms read of key 0
    c1/3, # 69.5ms write of key 0: 3
    c1/4, # 96.5ms write of key 0: 4
    c1/8, # 476ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 439.454531ms}
    at: 100ms
# last events:
#   539.454531ms n1 is recovering
#   539.454531ms fault f1 ends
#   541.574531ms n1 is replica
#   556.51245ms c1 completes its read of 0: 4
# failure rate: 3 of 13 other seeds of the original scenario
# shrunk from: seed 0x12, case 0x228E6078967CB801, original 0xE316659762C9D5EC
# | name: edit-38
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 2}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# |   - kill: {restart-after: 193.550934ms}
# |     every: {period: 676.869198ms, first: 705.114773ms, times: 100}
# |   - kill: {target: {mode: majority}, restart-after: 439.454531ms}
# |     every: {period: 676.869198ms, first: 763.667271ms, times: 100}
# |   - duplicate: {percent: 5%, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

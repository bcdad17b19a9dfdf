# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x14ADCEBE4535F380 (22 events, orrery 0.9.0+gaefd188)
name: edit-79-shrunk
system: {name: quorum-store, nodes: [n2]}
seed: 0x24
duration: 51ms
network: {latency: 10ms}
workload: {name: register, clients: 3, think: 20ms, only: [
    c3/1, # 20ms write of key 0: 3
    c3/2, # 105ms write of key 0: 6
    c3/3, # 165ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - disk-stall: {target: {nodes: [n2]}}
    at: 50ms
    for: 90ms
# last events:
#   140ms fault f1 ends
#   145ms c3 completes its write of 0: 6
#   165ms c3 invokes read of 0
#   185ms c3 completes its read of 0: 3
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x24, case 0x661B5D8470455C2D, original 0xD072CA5AB2A6B820
# | name: edit-79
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

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0xA71A389AD3AE7066 (19 events, orrery 0.9.0+gaefd188)
name: edit-57-shrunk
system: {name: central-lock, servers: 1}
seed: 0x2D
duration: 34ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/1, # 10.5ms acquire
    c3/1, # 31.6ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
faults:
  - stop: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 20ms
checks: [mutual-exclusion]
# last events:
#   31.610939ms c3 invokes acquire
#   31.610939ms c3 is waiting
#   33.610939ms c3 is holder
#   33.610939ms c3 completes its acquire: 4294967297
# failure rate: 3 of 15 other seeds of the original scenario
# shrunk from: seed 0x2D, case 0xB14425BB353EBA9F, original 0x4FFAF2A9EEFB5567
# | name: edit-57
# | system: {name: central-lock, servers: 1, options: {lease: 200ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, mix: {acquire: 14, try: 0}, options: {length: 10ms..60ms}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# |   - duplicate: {percent: 50%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - delay: {by: {p50: 377.833us, p99: 75.5667ms}, peers: all}
# |     at: 0s
# |     for: 2s
# |   - kill: {restart-after: 15.113us..1.511334ms}
# |     every: {period: 26.843586ms..53.687172ms, first: 42.72283ms, times: 100}
# |   - partition: {shape: bridge, target: {role: holder}}
# |     every: {period: 500ms..531.25ms, first: 500ms, times: 100}
# |     for: 499.999999ms
# |   - stop: {restart-after: 5.880848ms}
# |     when: {role: holder, times: 100}
# |   - partition: {shape: bridge, target: {role: holder}}
# |     every: {period: 95.08223ms..101.024869ms, first: 95.08223ms, times: 100}
# |     for: 95.082229ms
# |   - kill: {restart-after: 42.942535ms}
# |     when: {role: holder, after: 0s..21.13211ms, times: 100}
# | heal: {at: 2s, core: all, converge-within: 900ms}
# | checks: [linearizable, mutual-exclusion, mutual-exclusion-at-resource, fencing-monotonic]

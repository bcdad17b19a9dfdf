# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: fencing-monotonic
# signature: fencing-monotonic
# digest: 0x622198874B1079A8 (207 events, orrery 0.9.0+gaefd188)
name: edit-24-shrunk
system: {name: suzuki-kasami-lock, servers: [n3], resource: n4}
seed: 0x0
duration: 51ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/1, # 33ms acquire
    c3/1, # 35.2ms acquire
    c1/2, # 35ms use: 10000000
    c1/3, # 49ms release
    c1/4, # 81.5ms acquire
    c1/5, # 2.11s acquire
    c1/6, # 4.24s acquire
    c1/7, # 6.31s acquire
    c1/8, # 8.42s acquire
    c1/9, # 10.4s acquire
    c1/10, # 12.4s acquire
    c1/11, # 14.5s acquire
  ], timeout: 2s, mix: {acquire: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 50ms
checks: [fencing-monotonic]
# last events:
#   14.463807072s c1 is waiting
#   15.225899527s n3 is inside
#   15.226899527s c1 is holder
#   15.226899527s c1 completes its acquire: 2
# failure rate: 3 of 7 other seeds of the original scenario
# shrunk from: seed 0x0, case 0x4F9F64423E32A357, original 0xAB0F51A569020C40
# | name: edit-24
# | system: {name: suzuki-kasami-lock, servers: 3, options: {token-timeout: 120ms, lease: 200ms, fencing: true, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

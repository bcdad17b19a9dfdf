# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: mutual-exclusion
# digest: 0x7484878E85BB0CA4 (26 events, orrery 0.9.0+gaefd188)
name: edit-61-shrunk
system: {name: central-lock, servers: 1, options: {lease: 200ms}}
seed: 0x0
duration: 56ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [
    c1/3, # 60.6ms acquire
    c3/2, # 55.3ms acquire
  ], timeout: 2s, mix: {acquire: 1}}
checks: [mutual-exclusion]
# last events:
#   60.575217ms c1 invokes acquire
#   60.575217ms c1 is waiting
#   257.345511ms c1 is holder
#   257.345511ms c1 completes its acquire: 2
# failure rate: 3 of 3 other seeds of the original scenario
# shrunk from: seed 0x0, case 0xBCB9A7D09353D10A, original 0x13D5E08E36D8D38E
# | name: edit-61
# | system: {name: central-lock, servers: 1, options: {lease: 200ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - kill: {target: {nodes: [c1]}, restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

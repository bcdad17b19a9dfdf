# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: <node> acquired the lock while <node> held it, with fencing tokens <n>...
# digest: 0x06FBD9223F536B0F (35 events, orrery 0.4.0+g705892e)
name: edit-08-shrunk
system: {name: lamport-lock, servers: 3, options: {retransmit: 50ms}}
seed: 0x3
duration: 170ms
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [c1/1, c3/3], timeout: 2s, mix: {acquire: 1}}
faults:
  - partition: {target: {nodes: [n1]}}
    at: 1ms
    for: 100ms
checks: [mutual-exclusion]
# last events:
#   101ms fault f1 ends
#   164.281194ms n1 is inside
#   165.281194ms c1 is holder
#   165.281194ms c1 completes its acquire: 3
# shrunk from: seed 0x3, case 0x5917116C3DF233CB
# | name: edit-08
# | system: {name: lamport-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

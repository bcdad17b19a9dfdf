# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: fencing-monotonic
# signature: <node> acquired the lock with fencing token <n> after <node> acquired it with <n>
# digest: 0xA99DA37EAEB7A7E6 (87 events, orrery 0.4.0+g705892e)
name: edit-07-shrunk
system: {name: suzuki-kasami-lock, nodes: [n2, n3, n4], options: {token-timeout: 120ms}}
seed: 0x0
duration: 400ms
network: {deliveries: [{from: c1, to: n2, kind: AcquireLock, number: 4, after: 3ms}]}
workload: {name: critical-section, clients: 2, think: {distribution: exponential, mean: 40ms}, only: [c1/1, c1/2, c1/3, c1/4, c1/5, c1/6, c2/1, c2/2, c1/7, c2/3, c1/8, c1/9, c2/4, c1/13, c2/7, c2/8], timeout: 2s, mix: {acquire: 1}}
checks: [fencing-monotonic]
# last events:
#   390.447125ms c2 completes its release: true
#   391.174625ms n2 is inside
#   392.174625ms c1 is holder
#   392.174625ms c1 completes its acquire: 3
# shrunk from: seed 0x0, case 0x46F191F59B9831DD
# | name: edit-07
# | system: {name: suzuki-kasami-lock, servers: 3, options: {token-timeout: 120ms, lease: 200ms, fencing: true, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 600ms..900ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

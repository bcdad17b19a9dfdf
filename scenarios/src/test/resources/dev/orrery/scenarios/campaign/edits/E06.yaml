# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: mutual-exclusion
# signature: <node> acquired the lock while <node> held it, with fencing tokens <n>...
# digest: 0xDD65410CC7FC564E (328 events, orrery 0.4.0+g705892e)
name: edit-06-shrunk
system: {name: ricart-agrawala-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
seed: 0x0
duration: 1.9s
network: {deliveries: [{from: c3, to: n4, kind: WriteCells, number: 1, lost: true}, {from: c3, to: n4, kind: WriteCells, number: 2, after: 3ms}, {from: n3, to: n1, kind: Reply, number: 2, lost: true}, {from: n3, to: n1, kind: Reply, number: 3, after: 2ms}, {from: n4, to: c1, kind: CellValues, number: 2, after: 3.625139ms}]}
workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, only: [c1/1, c3/1, c2/1, c1/2, c1/3, c1/4, c3/2, c3/3, c2/2, c3/4, c2/3, c2/4, c1/5, c1/6, c3/5, c3/6, c2/5, c1/7, c3/7, c2/6, c1/8, c1/9, c1/10, c2/7, c3/8, c3/9], timeout: 2s, mix: {acquire: 1}, options: {length: 10ms..60ms}}
faults:
  - partition: {target: {nodes: [n3]}}
    at: 20ms
    for: 220ms
  - partition: {target: {nodes: [n2]}}
    at: 200ms
    for: 140ms
  - partition: {target: {nodes: [n1]}}
    at: 800ms
    for: 20ms
checks: [mutual-exclusion]
# last events:
#   931.814674ms c1 is holder
#   931.814674ms c1 completes its acquire: 21
#   931.814674ms c2 is holder
#   931.814674ms c2 completes its acquire: 22
# shrunk from: seed 0x0, case 0x49AA7F4831AF9440
# | name: edit-06
# | system: {name: ricart-agrawala-lock, servers: 3, options: {retransmit: 50ms, client-retry: 50ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: critical-section, clients: 3, think: {distribution: exponential, mean: 40ms}, timeout: 2s, options: {length: 10ms..60ms}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

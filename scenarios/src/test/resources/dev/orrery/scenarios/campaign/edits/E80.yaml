# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: linearizable
# signature: stale-read
# digest: 0x246DA850E28779C7 (90 events, orrery 0.9.0+gaefd188)
name: edit-80-shrunk
system: {name: quorum-store, nodes: 1}
seed: 0x9
duration: 530ms
network: {deliveries: [{from: c1, to: n1, kind: Query, number: 1, after: 5.211767ms}, {from: c1, to: n1, kind: Query, number: 4, after: 5.390669ms}, {from: c1, to: n1, kind: Query, number: 16, after: 6ms}, {from: c1, to: n1, kind: Store, number: 6, after: 4.822594ms}, {from: c1, to: n1, kind: Store, number: 9, after: 4.694585ms}, {from: n1, to: c1, kind: Found, number: 3, after: 2.50982ms}, {from: n1, to: c1, kind: Found, number: 5, after: 2.754674ms}, {from: n1, to: c1, kind: Found, number: 6, after: 3.358768ms}, {from: n1, to: c1, kind: Found, number: 7, after: 3.563659ms}, {from: n1, to: c1, kind: Found, number: 8, after: 4.463356ms}, {from: n1, to: c1, kind: Stored, number: 4, after: 4.358738ms}, {from: n1, to: c1, kind: Stored, number: 9, after: 3.86674ms}]}
workload: {name: register, clients: 1, think: 20ms, only: [
    c1/1, # 20ms write of key 0: 1
    c1/2, # 49.2ms write of key 0: 2
    c1/3, # 74.2ms read of key 0
    c1/4, # 97.7ms read of key 0
    c1/5, # 124ms write of key 0: 5
    c1/6, # 151ms write of key 0: 6
    c1/7, # 182ms read of key 0
    c1/8, # 206ms write of key 0: 8
    c1/9, # 235ms write of key 0: 9
    c1/10, # 263ms read of key 0
    c1/11, # 285ms write of key 0: 11
    c1/12, # 310ms read of key 0
    c1/13, # 332ms read of key 0
    c1/14, # 354ms read of key 0
    c1/16, # 396ms write of key 0: 16
    c1/19, # 462ms write of key 0: 19
    c1/20, # 499ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 500ms
# last events:
#   501ms n1 is recovering
#   501ms fault f1 ends
#   502.1ms n1 is replica
#   526.05537ms c1 completes its read of 0: 16
# failure rate: 3 of 4 other seeds of the original scenario
# shrunk from: seed 0x18, case 0xE47F02CB6A999DD4, original 0x9FA4D4C8B3EB3B50
# | name: edit-80
# | system: {name: quorum-store, nodes: 3}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 1, think: 20ms, timeout: 300ms, keys: {count: 2}, mix: {read: 3, write: 2}}
# | faults:
# |   - partition: {}
# |     every: 400ms..700ms
# |     for: 100ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# |   - partition: {target: {reporter: true}}
# |     when: {role: halted, after: 0s..977.888292ms, times: 55}
# |     for: 666.666665ms
# |   - kill: {target: {mode: minority}, restart-after: 322.35584ms}
# |     every: {period: 750ms, first: 818.775101ms, times: 100}
# |   - kill: {restart-after: 473.796054ms}
# |     every: {period: 750ms, first: 846.585298ms, times: 100}
# |   - partition: {target: {mode: minority}, direction: to}
# |     when: {role: halted, after: 0s..93.071428ms, times: 9}
# |     for: 256.595307ms
# |   - partition: {target: {mode: minority}}
# |     every: {period: 1.5s, first: 1.740692377s, times: 100}
# |     for: 348.781462ms
# |   - kill: {target: {mode: majority}, restart-after: 183.83749ms}
# |     every: {period: 1.5s, first: 1.514478729s, times: 100}
# |   - partition: {target: {mode: minority}}
# |     every: {period: 1.5s, first: 1.635336031s, times: 100}
# |     for: 198.360128ms
# |   - stop: {target: {mode: minority}, restart-after: 227.277596ms}
# |     every: {period: 1.5s, first: 1.613427619s, times: 100}
# |   - reorder: {percent: 6%, by: 75ms..300ms, peers: all}
# |     at: 0s
# |     for: 2s
# | heal: {at: 2s, core: all, converge-within: 900ms}

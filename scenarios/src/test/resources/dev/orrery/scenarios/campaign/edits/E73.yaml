# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: no-resurrection
# signature: no-resurrection
# digest: 0xB818792D6F2D7220 (176 events, orrery 0.9.0+gaefd188)
name: edit-73-shrunk
system: {name: dynamo-kv, nodes: 3}
seed: 0x54
duration: 180ms
network: {deliveries: [{from: n3, to: c2, kind: Done, number: 2, after: 2ms}, {from: c2, to: n1, kind: Put, number: 1, after: 543.265us, again: 4ms}]}
disk: {sync: 500us..3ms}
workload: {name: mv-register, clients: 3, think: 20ms, only: [
    c2/1, # 20ms write of key 0: 2
    c3/1, # 20ms write of key 0: 3
    c3/2, # 51.3ms write of key 0: 6
    c2/2, # 50.5ms write of key 0: 5
    c3/3, # 80.3ms write of key 0: 9
    c2/3, # 83ms write of key 0: 8
    c3/4, # 109ms write of key 0: 12
    c3/5, # 138ms write of key 0: 15
    c2/5, # 132ms write of key 0: 14
    c3/6, # 167ms write of key 0: 18
  ], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
checks: [no-resurrection]
# last events:
#   138.355482ms c3 invokes write of 0, 15
#   140.421775ms c2 completes its write of 0: null
#   147.438824ms c3 completes its write of 0: null
#   167.438824ms c3 invokes write of 0, 18
# failure rate: 3 of 6 other seeds of the original scenario
# shrunk from: seed 0x54, case 0xF1489D9EF249A3B6, original 0x4A8737BFFA69AA0D
# | name: edit-73
# | system: {name: dynamo-kv, nodes: 3, options: {ask: quorum, read-repair: false, anti-entropy-every: 100ms, replica-timeout: 40ms, tombstone-grace: 200ms, vnodes: 8, partitions: 8, batch: 4, compact-after: 163840, client-retry: 80ms, hints: true}}
# | duration: 7.65s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: mv-register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 3}, mix: {read: 1, write: 6, delete: 2}}
# | faults:
# |   - stop: {target: {nodes: [c1, c2, c3], mode: majority}, restart-after: 206.213225ms}
# |     every: {period: 206.213226ms..412.426452ms, first: 291.683038ms, times: 100}
# |   - duplicate: {percent: 80%, peers: all}
# |     at: 0s
# |     for: 2s
# |   - kill: {target: {mode: majority}, restart-after: 11.765us..1.176509ms}
# |     every: {period: 32.054806ms..64.109612ms, first: 47.480164ms, times: 100}
# |   - kill: {target: {nodes: [c1, c2, c3], mode: majority}, restart-after: 49.965651ms}
# |     every: {period: 149.955427ms..299.910854ms, first: 254.581595ms, times: 100}
# |   - partition: {target: {mode: all}}
# |     every: {period: 910.850088ms, first: 986.426515ms, times: 100}
# |     for: 140.066226ms
# |   - partition: {target: {mode: majority}, direction: from}
# |     every: {period: 910.850088ms, first: 974.812314ms, times: 100}
# |     for: 159.059361ms
# |   - kill: {target: {mode: majority}, restart-after: 118.58629ms}
# |     every: {period: 910.850088ms, first: 1.004405623s, times: 100}
# | heal: {at: 2s, core: all, converge-within: 4s}

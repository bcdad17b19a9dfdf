# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: state-machine-safety
# signature: <node> has a snapshot of index <n> that differs from <node>'s
# digest: 0xD489954ECF81B054 (392 events, orrery 0.4.0+g705892e)
name: edit-04-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10, client-retry: 60ms}}
seed: 0x12
duration: 270ms
network: {deliveries: [{from: n3, to: c1, kind: ClientReply, number: 5, lost: true}]}
workload: {name: register, clients: 3, think: 20ms, only: [c1/1, c2/1, c3/1, c1/2, c2/2, c3/2, c1/3, c2/3, c3/3, c1/4, c2/5, c3/5, c2/6, c3/6, c2/7], timeout: 300ms, keys: {count: 1}, mix: {write: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 200ms
checks: [state-machine-safety]
# last events:
#   252.594196ms n2 is candidate
#   256.634196ms n2 is leader
#   263.674196ms c2 completes its write of 0: null
#   267.1ms c1 completes its write of 0: null
# shrunk from: seed 0x12, case 0x47065D2A23EC74D9
# | name: edit-04
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, snapshot-after: 10, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: state-machine-safety
# signature: <node> applied Command[clientId=<n>, sequenceNum=<n>, f=read, key=<n>, value=null] of term <n> at index <n>, where <node> had applied a no-op of term <n>
# digest: 0x0388CD53021EE2F6 (63 events, orrery 0.4.0+g705892e)
name: edit-05-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms}}
seed: 0x0
duration: 210ms
workload: {name: register, clients: 1, think: 20ms, only: [c1/2], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - partition: {target: {nodes: [n1]}}
    at: 100ms
    for: 100ms
checks: [state-machine-safety]
# last events:
#   103.533449ms n2 is candidate
#   107.573449ms n2 is leader
#   200ms fault f1 ends
#   208.573449ms n1 is follower
# shrunk from: seed 0x0, case 0x7AE88A3BFAE3AD17
# | name: edit-05
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

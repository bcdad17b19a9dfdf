# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: log-matching
# signature: <node>... both have an entry of term <n> at index <n>, but the entry before it is of term <n> on <node> and of term <n> on <node>
# digest: 0x5EAD0784D3277C9A (882 events, orrery 0.4.0+g705892e)
name: edit-01-shrunk
system: {name: raft-kv, nodes: 3, options: {heartbeat: 10ms, client-retry: 60ms}}
seed: 0x0
duration: 2s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 3, think: 20ms, only: [c1/1, c2/1, c3/1, c2/2, c1/2, c3/2, c2/3, c1/3, c3/3, c2/4, c1/4, c3/4, c2/5, c1/5, c3/5, c2/6, c1/6, c3/6, c2/7, c1/7, c3/7, c2/8, c1/8, c3/8, c2/9, c1/9, c3/9, c2/10, c1/10, c1/11, c3/11, c2/12, c1/12], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 500ms
  - partition: {target: {nodes: [n3]}}
    at: 1ms
    for: 1ms
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 1s
checks: [log-matching]
# last events:
#   1.001s n3 boots again
#   1.001s n3 is recovering
#   1.001s fault f3 ends
#   1.003693905s n3 is follower
# shrunk from: seed 0x0, case 0xB01BE200B43BA1A7
# | name: edit-01
# | system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms}}
# | duration: 3s
# | network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
# | disk: {sync: 500us..3ms}
# | workload: {name: register, clients: 3, think: 20ms, timeout: 300ms, keys: {count: 2}}
# | faults:
# |   - partition: {target: {role: leader}}
# |     every: 400ms..700ms
# |     for: 150ms..300ms
# |   - kill: {restart-after: 10ms..150ms}
# |     every: 250ms..500ms
# | heal: {at: 2s, core: all, converge-within: 900ms}

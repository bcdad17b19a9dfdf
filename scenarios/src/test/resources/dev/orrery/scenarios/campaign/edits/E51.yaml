# A failing run, minimized by `orrery shrink`. Use `orrery replay` to check whether it still fails.
# check: state-machine-safety
# signature: different-entry
# digest: 0x045A8806C73AC002 (1016 events, orrery 0.9.0+gaefd188)
name: edit-51-shrunk
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms}}
seed: 0x8
duration: 710ms
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 3, think: 20ms, only: [
    c1/1, # 20ms read of key 0
    c2/1, # 20ms read of key 0
    c3/1, # 20ms read of key 0
    c3/2, # 71.5ms read of key 0
    c2/2, # 72.1ms read of key 0
    c1/2, # 79.3ms read of key 0
    c2/3, # 97.5ms read of key 0
    c1/3, # 101ms read of key 0
    c3/3, # 103ms read of key 0
    c3/4, # 126ms read of key 0
    c1/4, # 126ms read of key 0
    c1/5, # 154ms read of key 0
    c3/5, # 154ms read of key 0
    c3/6, # 179ms read of key 0
    c1/6, # 182ms read of key 0
    c2/4, # 183ms read of key 0
    c2/5, # 206ms read of key 0
    c3/7, # 206ms read of key 0
    c1/7, # 207ms read of key 0
    c1/8, # 231ms read of key 0
    c2/6, # 232ms read of key 0
    c3/8, # 234ms read of key 0
    c2/7, # 256ms read of key 0
    c3/9, # 264ms read of key 0
    c1/9, # 277ms read of key 0
    c2/8, # 280ms read of key 0
    c3/10, # 286ms read of key 0
    c1/10, # 303ms read of key 0
    c2/9, # 307ms read of key 0
    c3/11, # 312ms read of key 0
    c1/11, # 328ms read of key 0
    c2/10, # 333ms read of key 0
    c3/12, # 339ms read of key 0
    c2/11, # 356ms read of key 0
    c3/13, # 371ms read of key 0
    c1/12, # 372ms read of key 0
    c2/12, # 382ms read of key 0
    c3/14, # 400ms read of key 0
    c1/13, # 410ms read of key 0
    c2/13, # 417ms read of key 0
    c3/15, # 424ms read of key 0
    c1/14, # 437ms read of key 0
    c2/14, # 444ms read of key 0
    c3/16, # 450ms read of key 0
    c1/15, # 465ms read of key 0
    c2/15, # 470ms read of key 0
    c3/17, # 479ms read of key 0
    c2/16, # 494ms read of key 0
    c1/16, # 496ms read of key 0
    c3/18, # 508ms read of key 0
    c1/17, # 585ms read of key 0
    c2/17, # 589ms read of key 0
    c1/18, # 608ms read of key 0
    c2/18, # 613ms read of key 0
    c2/19, # 643ms read of key 0
    c3/19, # 662ms read of key 0
    c2/20, # 667ms read of key 0
    c3/20, # 688ms read of key 0
    c2/21, # 695ms read of key 0
    c1/19, # 702ms read of key 0
  ], timeout: 300ms, keys: {count: 1}, mix: {read: 1}}
faults:
  - kill: {target: {nodes: [n3]}, restart-after: 10ms}
    at: 500ms
  - partition: {target: {nodes: [n1]}}
    at: 700ms
    for: 100ms
checks: [state-machine-safety]
# last events:
#   762.806955ms n3 is candidate
#   768.048281ms n2 is pre-candidate
#   768.710251ms n2 is follower
#   769.886358ms n3 is leader
# failure rate: 3 of 15 other seeds of the original scenario
# shrunk from: seed 0x8, case 0x45FDD1C52A82A058, original 0x61199064C27B9908
# | name: edit-51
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

name: hand-over-commits-no-unmatched-entry
description: A stopping leader hands over to a follower whose log conflicts with its own log. The follower must not commit the conflicting entries.
system: {name: raft-kv, nodes: 3, options: {election-timeout: 40ms..80ms, heartbeat: 10ms, max-entries: 4, max-inflight: 16, pre-vote: false, check-quorum: true, leader-stickiness: true, reads: lease, lease: 25ms, snapshot-after: 8, snapshot-keep: 3, snapshot-chunk: 100, hand-over: stop, apply-time: 1ms..20ms, client-retry: 60ms}}
seed: 0x7
duration: 2.5s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
clock: {drift: 50000ppm}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 2, think: {distribution: exponential, mean: 10ms}, only: [c2/1, c1/1, c1/2, c2/2, c1/3, c1/4, c2/3, c2/4, c1/5, c1/6, c1/7, c1/8, c2/5, c1/9, c2/6, c1/10, c1/11, c1/12, c1/13, c2/7, c1/14, c1/15, c2/8, c1/16, c2/9, c1/17, c2/10, c2/11, c1/18, c2/12, c1/19, c2/13, c2/14, c2/15, c1/20, c2/16, c1/21, c2/17, c2/18, c1/22, c2/19, c1/23, c1/24, c2/20, c2/21, c1/25, c2/22, c2/23, c2/24, c1/26, c1/27, c2/25, c1/28, c1/29, c2/26, c2/27, c2/28, c1/30, c2/29, c1/31, c2/30, c2/31, c1/32, c1/33, c1/34, c2/32, c2/33, c1/35, c1/36, c2/34, c1/37, c2/35, c1/38, c1/39, c2/36, c1/40, c2/37, c1/41, c2/38, c1/42, c1/43, c2/39, c1/44, c2/40, c2/41, c1/45, c1/46, c2/42, c1/47, c2/43, c1/48, c1/49, c1/50, c1/51, c1/52, c2/44, c2/45, c1/53, c2/46, c1/54, c2/47, c1/55, c2/48, c1/56, c2/49, c1/57, c2/50, c2/51, c1/58, c1/59, c2/52, c1/60, c2/53, c2/54, c1/61, c2/55, c1/66, c2/57, c1/67, c2/58, c2/59, c1/68, c1/69, c2/60, c2/61, c1/70, c2/62, c1/71, c1/72, c2/63, c1/73, c2/64, c1/74, c2/65, c1/75, c1/76, c1/77, c1/78, c2/66, c1/79, c2/67, c1/80, c1/81, c2/68, c1/82, c1/83, c1/84, c2/69, c2/70, c1/85, c2/73, c1/88, c2/74, c2/75], timeout: 300ms, keys: {count: 1}}
faults:
  - loss: {percent: 5%, target: {nodes: [n1, n2]}}
    at: 0s
    for: 2.5s
  - partition: {target: {nodes: [n3]}}
    at: 600ms
    for: 190ms
  - kill: {target: {nodes: [n3]}, restart-after: 20ms}
    at: 680ms
  - kill: {target: {nodes: [n2]}, restart-after: 5ms}
    at: 950ms
  - kill: {target: {nodes: [n3]}, restart-after: 10ms}
    at: 1.041s
  - kill: {target: {nodes: [n3]}, restart-after: 20ms}
    at: 1.12s
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 1.117s
  - stop: {target: {nodes: [n2]}, restart-after: 45.64877ms}
    at: 1.2s
  - kill: {target: {nodes: [n1]}, restart-after: 28.878699ms}
    at: 1.216s
  - partition: {target: {nodes: [n3]}}
    at: 1.6s
    for: 230ms
  - kill: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 1.6s
  - partition: {target: {nodes: [n1]}}
    at: 2.14s
    for: 190ms
  - stop: {target: {nodes: [n3]}}
    at: 2.4s
checks: [state-machine-safety]

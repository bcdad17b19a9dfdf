name: restart-timestamps
system: {name: raft-txn, nodes: 3, options: {time: hybrid, commit: parallel, heartbeat: 14ms, snapshot-after: 50}}
seed: 0x46
duration: 14s
network: {latency: 1ms..5ms}
disk: {sync: 500us..3ms}
workload: {name: list-append, clients: 4, think: 20ms..200ms, keys: {count: 26}}
faults:
  - partition: {shape: bridge, target: {role: leader}}
    every: {period: 20ms..21.25ms, first: 20ms, times: 100}
    for: 19.999999ms
  - kill: {restart-after: 24.566943ms}
    when: {role: leader, after: 0s..139.045052ms, times: 100}
  - partition: {target: {role: leader}}
    when: {event: log-compacted, times: 58}
    for: 287.827742ms
  - timeout: {target: {mode: all}, timer: election}
    when: {event: log-compacted, times: 58}
  - duplicate: {percent: 90%, peers: all}
    at: 0s
    for: 14s
  - delay: {by: {p50: 2.5ms, p99: 500ms}, peers: all}
    at: 0s
    for: 14s
  - kill: {target: {mode: minority}, restart-after: 100us..10ms}
    every: {period: 56.818226ms..113.636452ms, first: 89.663221ms, times: 100}
  - partition: {shape: halves, target: {role: leader}}
    every: {period: 37.142738ms..74.285476ms, first: 65.824635ms, times: 45}
    for: 21.346721ms
checks: [strict-serializable, atomic-commitment, no-starvation, necessary-aborts, election-safety, leader-append-only, log-matching, leader-completeness, state-machine-safety, one-vote-per-term, majority-of-votes, term-monotonic, commit-monotonic, joint-consensus-completes, steady-leader, replica-equality, replicas-catch-up, log-bounded]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-crashes
description: >
  Servers crash immediately after each step of an election, a leadership transfer or a snapshot transfer.
system:
  name: raft-kv
  nodes: 3
  options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms, check-quorum: true, leader-stickiness: true, reads: lease,
    lease: 25ms, clock-drift-bound: 200000, hand-over: stop, snapshot-after: 8, snapshot-chunk: 100}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
clock: {drift: 50000ppm}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 300ms..600ms
    for: 100ms..250ms
  - transfer-leadership: {target: {role: follower}}
    every: 150ms..400ms
  - stop: {target: {role: leader}, restart-after: 10ms..50ms}
    every: 700ms..1200ms
  - disk-sync-error: {target: {mode: one}, percent: 50%}
    every: 500ms..900ms
    for: 100ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: recovered, entries: "> 0", times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: election-started, term: ">= 2"}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: vote-given, term: ">= 3", times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: leader-elected, term: ">= 4"}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: leader-changed, term: ">= 5"}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: entry-overwritten, times: 3}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: snapshot-taken, index: ">= 30", times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: snapshot-installed, times: 3}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: transfer-aborted, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: disk-failed, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: quorum-lost, times: 2}
heal: {at: 2500ms, converge-within: 1400ms}

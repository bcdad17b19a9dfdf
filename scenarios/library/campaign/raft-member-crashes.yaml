# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-member-crashes
description: >
  Leaders crash immediately after each step of a membership change.
system:
  name: raft-kv
  nodes: 3
  # With max-entries: 1 from a variation, a late learner could not copy the whole log within converge-within.
  options: {election-timeout: 40ms..80ms, heartbeat: 10ms, client-retry: 60ms, membership: joint, max-entries: 16, check-quorum: true}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - add-node: {}
    every: {period: 200ms..600ms, first: 400ms, times: 4}
  - remove-node: {target: {mode: one}, leave-after: 1h}
    every: {period: 200ms..600ms, first: 200ms, times: 4}
  - partition: {shape: isolate, target: {nodes: [n4]}}
    when: {event: learner-added}
    for: 1200ms
  - partition: {shape: isolate, target: {role: follower}}
    every: {period: 400ms..700ms, first: 100ms}
    for: 100ms..300ms
  - transfer-leadership: {target: {mode: one}}
    every: 300ms..900ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: learner-added}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: member-added, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: member-removed, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: joint-entered, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: joint-left, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: change-refused, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: catch-up-aborted, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: transfer-refused, times: 2}
heal: {at: 2500ms, converge-within: 1400ms}

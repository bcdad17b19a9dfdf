# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-raft-crashes
description: >
  The Raft servers of a fenced lock, its clients and the resource crash immediately after each event that they report.
system:
  name: raft-lock
  servers: 3
  options: {expiry-interval: 20ms, lock-delay: 50ms, renewal-interval: 60ms, renewal-timeout: 150ms, poll: 10ms, snapshot-after: 30,
    lease: 300ms, drift-bound-ppm: 50000, fencing: true, reentrant: true, client-retry: 30ms, checks-lease: true}
duration: 9s
network: {latency: 1ms..5ms, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: critical-section, clients: 3, think: 20ms, timeout: 2s, options: {length: 10ms..80ms, reentry: true}}
faults:
  # The holder loses its lease, and its write arrives late.
  - clog: {target: {role: holder}}
    every: {period: 700ms..1s, times: 7}
    for: 650ms
  - partition: {shape: isolate, target: {role: leader}, peers: servers}
    every: 1500ms..2500ms
    for: 500ms
  - transfer-leadership: {target: {nodes: [n1, n2, n3, n4], mode: one}}
    every: 500ms..1500ms
  - disk-sync-error: {target: {mode: one}, percent: 50%}
    every: 1s..2s
    for: 100ms
  # One bit and a clean stop, because more bits or a torn write can make a corrupt last record look unfinished.
  - disk-bit-rot: {target: {nodes: [n3]}, bits: 1, file: raft-log}
    at: 6600ms
  - stop: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 6600ms
  - disk-bit-rot: {target: {nodes: [n3]}, bits: 1, file: raft-snapshot}
    at: 6800ms
  - stop: {target: {nodes: [n3]}, restart-after: 1ms}
    at: 6800ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-acquired, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-released, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: lock-lost}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: write-refused, times: 2}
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
    when: {event: transfer-refused}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: snapshot-damaged}
heal: {at: 7s, core: [n1, n2, n4], converge-within: 1900ms}

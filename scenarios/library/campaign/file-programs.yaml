# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-programs
description: >
  Part of the bug-finding campaign: a file system whose clients write to open files, and crash or pause right after an
  fsync or a close is acknowledged, while block servers crash.
system:
  name: ring-fs
  nodes: 7
  options:
    vnodes: 8
    block-timeout: 20ms
    block-heartbeat: 20ms
    dead-after: 400ms
    repair-every: 60ms
    client-retry: 80ms
    lease: 60ms
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 1%}
disk: {sync: 200us..3ms}
workload:
  name: files
  clients: 6
  think: {distribution: exponential, mean: 5ms}
  keys: {count: 2}
  timeout: 400ms
  options: {programs: 90, names: 2}
faults:
  - kill: {target: {reporter: true}, restart-after: 1ms..20ms}
    when: {event: file-synced, times: 20}
  - pause: {target: {reporter: true}}
    when: {event: file-synced, after: 0s..2ms, times: 30}
    for: 60ms..200ms
  - kill: {target: {reporter: true}, restart-after: 1ms..20ms}
    when: {event: file-closed, times: 10}
  - kill: {target: {nodes: [n4, n5, n6, n7], mode: one}, restart-after: 1ms..50ms}
    every: 100ms..300ms
heal: {at: 1500ms, converge-within: 1s}

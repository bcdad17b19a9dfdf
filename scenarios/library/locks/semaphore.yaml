# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: semaphore
description: >
  Three of seven clients may work simultaneously. Some of them crash while working, and their permits are returned when
  their sessions expire.
system: {name: raft-lock, servers: 3, options: {lease: 1s, permits: 3}}
seed: 1
duration: 20s
network: {latency: 1ms..5ms}
workload:
  name: critical-section
  clients: 7
  timeout: 5s
  think: 50ms
  options: {length: 100ms..300ms}
faults:
  - kill: {target: {reporter: true}, restart-after: 2s}
    when: {event: lock-acquired, after: 50ms, times: 4}
  - kill: {target: {role: leader}, restart-after: 1s}
    every: 6s
goals: [lock-released]

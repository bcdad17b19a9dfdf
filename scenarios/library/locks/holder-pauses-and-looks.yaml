# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: holder-pauses-and-looks
description: >
  The holder pauses past the end of its lease, but checks its clock before it writes, and does not write. That helps
  as long as no pause occurs between the check and the write.
system: {name: central-lock, servers: 1, options: {lease: 1s, checks-lease: true}}
seed: 1
duration: 30s
network: {latency: 1ms..4ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
goals: [lock-lost, lease-expired]

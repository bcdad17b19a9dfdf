# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: late-write
description: >
  The holder checks its clock and writes in time, but the network delays the write until the lease has expired and
  another client has written. Without fencing, even a correct client loses an update.
system: {name: central-lock, servers: 1, options: {lease: 1s, checks-lease: true}}
seed: 1
duration: 30s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - clog: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion-at-resource

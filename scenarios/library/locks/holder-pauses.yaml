# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: holder-pauses
description: >
  Kleppmann's second schedule: the holder pauses, as in a long garbage collection, until its lease has expired and
  another client has the lock. Then it writes without checking its clock (L01), and an update is lost.
system: {name: central-lock, servers: 1, options: {lease: 1s}}
seed: 1
duration: 30s
network: {latency: 1ms..3ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion-at-resource

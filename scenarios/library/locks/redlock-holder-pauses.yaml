# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-holder-pauses
description: >
  Kleppmann's second schedule with Redlock: the holder pauses past the expiry of its keys, and writes without checking
  its clock (L01). A majority of stores does not help.
system: {name: redlock, servers: 5, options: {ttl: 1s}}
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

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: holder-pauses-fenced
description: >
  The holder pauses past the end of its lease and writes without checking its clock, but the resource has seen a higher
  fencing token and rejects the write. Fencing protects where clocks cannot.
system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: true}}
seed: 1
duration: 30s
network: {latency: 1ms..5ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
goals: [write-refused]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: bank-fenced
description: >
  The same pauses, but the bank has seen a higher fencing token and rejects the late transfer. The total balance does
  not change.
system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: true}}
seed: 1
duration: 30s
network: {latency: 1ms..7ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms, guards: bank}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
goals: [write-refused]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: late-write-fenced
description: >
  The network delays a holder's write until its lease has expired, and the resource rejects the write because of its
  fencing token.
system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: true, checks-lease: true}}
seed: 1
duration: 30s
network: {latency: 1ms..4ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - clog: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
goals: [write-refused]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-fences-not-compared
description: >
  A planted bug: the lock issues fencing tokens, but the resource does not compare them (L11). So it accepts the late
  write of a former holder, which the network had delayed.
system: {name: central-lock, servers: 1, options: {lease: 1s, fencing: true, mutant: L11, checks-lease: true}}
seed: 0x1
duration: 30s
network: {latency: 1ms..5ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
faults:
  - clog: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
expect: mutual-exclusion-at-resource

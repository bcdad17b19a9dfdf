# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-restart-fenced
description: >
  The same stores restart immediately without their keys, and a second client gets the lock. But the resource issues
  fencing tokens and rejects the lower one.
system: {name: redlock, servers: 5, options: {ttl: 5s, fencing: true}}
seed: 1
duration: 30s
network: {latency: 1ms..4ms}
workload: {name: critical-section, clients: 3, timeout: 5s, think: 50ms, options: {length: 2s}}
faults:
  - kill: {target: {nodes: [n1, n2, n3]}, restart-after: 50ms}
    when: {event: lock-acquired, after: 500ms, times: 3}
checks: [mutual-exclusion-at-resource]
goals: [write-refused]

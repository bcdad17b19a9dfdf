name: n11
system: {name: central-lock, servers: 1, options: {fencing: true, lease: 500ms, checks-lease: true}}
duration: 3s
workload: {name: critical-section, clients: 3, think: 10ms, timeout: 4s, options: {length: 300ms}}
faults:
  - {delay: {target: holder, direction: from, by: 400ms..600ms}, when: {event: lock-acquired, after: 250ms}, for: 1s}
seed: 0

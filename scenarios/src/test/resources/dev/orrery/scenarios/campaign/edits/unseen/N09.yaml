name: n09
system: {name: raft-lease-lock, servers: 3, options: {fencing: true, lease: 1s, client-retry: 500ms, checks-lease: true}}
duration: 4s
workload: {name: critical-section, clients: 3, think: 10ms, timeout: 4s, options: {length: 3500ms}}
faults:
  - {delay: {target: holder, direction: to, by: 280ms}, when: {event: lock-acquired, after: 50ms}, for: 2s}
  - {partition: {between: [holder, servers]}, when: {event: lock-acquired, after: 700ms}, for: 2s}
seed: 0

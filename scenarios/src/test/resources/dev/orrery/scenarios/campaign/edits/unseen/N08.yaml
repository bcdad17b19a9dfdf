name: n08
system: {name: redlock, servers: 3, options: {fencing: true, ttl: 1s, durable: true, prolong: true, expiry-clock: monotonic, checks-lease: true}}
duration: 3s
workload: {name: critical-section, clients: 3, think: 10ms, timeout: 4s, options: {length: 2s}}
faults:
  - {kill: {target: {nodes: [n1, n2]}, restart-after: 50ms}, when: {event: lock-acquired, after: 1100ms}}
seed: 0

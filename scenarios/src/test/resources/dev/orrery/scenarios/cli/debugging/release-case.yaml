name: lock-release-deletes-anything-shrunk
system: {name: redlock, servers: 1, options: {mutant: L05}}
seed: 0x1
duration: 88ms
workload: {name: critical-section, clients: 2, think: 20ms, only: [c1/1, c2/1], mix: {acquire: 1}}
checks: [mutual-exclusion]
expect: mutual-exclusion

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-release-deletes-anything
description: >
  A planted bug: a Redlock store deletes a key without checking its owner (L05). A client that failed to get the lock
  unlocks it anyway, and deletes the holder's key.
system: {name: redlock, servers: 5, options: {ttl: 5s, expiry-clock: monotonic, mutant: L05, checks-lease: true}}
seed: 0x1
duration: 10s
network: {latency: 1ms..10ms}
workload: {name: critical-section, clients: 4, think: 20ms, options: {length: 50ms}}
checks: [mutual-exclusion, deadlock-free]
expect: mutual-exclusion

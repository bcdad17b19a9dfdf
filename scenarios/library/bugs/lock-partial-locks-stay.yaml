# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-partial-locks-stay
description: >
  A planted bug: a Redlock client that did not get a majority leaves its keys in the other stores (L08). With a ttl of
  one minute, clients that each locked some of the stores block each other.
system: {name: redlock, servers: 5, options: {ttl: 60s, mutant: L08, checks-lease: true}}
seed: 0x1
duration: 30s
network: {latency: 1ms..10ms}
workload: {name: critical-section, clients: 4, think: 20ms, options: {length: 50ms, patience: 10s}}
checks: [mutual-exclusion, mutual-exclusion-at-resource, deadlock-free]
expect: deadlock-free

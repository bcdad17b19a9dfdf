# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: zone-lost
description: >
  How does the loss of a region affect users in each region? First the west is partitioned, together with its clients.
  Later the servers in the east lose power, and the clients there have to use servers in the other regions.
system:
  name: raft-kv
  nodes:
    - {name: n1, zone: west}
    - {name: n2, zone: west}
    - {name: n3, zone: east}
    - {name: n4, zone: east}
    - {name: n5, zone: south}
  options: {election-timeout: 600ms..1200ms, heartbeat: 150ms}
duration: 60s
network:
  latency: 500us..1ms
  distances:
    - {between: [west, east], latency: 35ms..40ms}
    - {between: [west, south], latency: 20ms..25ms}
    - {between: [east, south], latency: 15ms..20ms}
workload: {name: register, zones: {west: 12, east: 12, south: 6}, rate: 60/s, timeout: 4s}
faults:
  - partition: {shape: zone, target: {zone: west}}
    at: 10s
    for: 8s
  - kill: {target: {zone: east}, restart-after: 8s}
    at: 30s
heal: {at: 45s, converge-within: 8s}
goals: [leader-elected]

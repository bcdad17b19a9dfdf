# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-wan-zones
description: >
  Five servers in three zones, with cross-continent latencies. One zone is partitioned, then another loses power. Each
  time, the other two zones have a majority.
system:
  name: raft-kv
  nodes:
    - {name: n1, zone: west}
    - {name: n2, zone: west}
    - {name: n3, zone: east}
    - {name: n4, zone: east}
    - {name: n5, zone: south}
  options: {election-timeout: 600ms..1200ms, heartbeat: 150ms, client-retry: 2s}
duration: 60s
network:
  latency: {distribution: lognormal, median: 2ms, p99: 10ms}
  distances:
    - {between: [west, east], latency: {distribution: lognormal, median: 35ms, p99: 90ms}}
    - {between: [west, south], latency: {distribution: lognormal, median: 20ms, p99: 60ms}}
    - {between: [east, south], latency: {distribution: lognormal, median: 15ms, p99: 50ms}}
workload: {name: register, rate: 40/s, timeout: 4s}
faults:
  - partition: {shape: zone, target: {zone: west}}
    at: 8s
    for: 8s
  - kill: {target: {zone: east}, restart-after: 4s}
    at: 25s
heal: {at: 40s, converge-within: 8s}
goals: [leader-changed]

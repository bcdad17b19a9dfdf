# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-zones
description: >
  Nine servers in three zones, with a replica of each key in every zone. One zone loses its power and its disks, another
  is partitioned, and two owners of every key are still available. With across-zones set to false, some keys lose a
  quorum, or all replicas.
system:
  name: dynamo-kv
  nodes:
    - {name: n1, zone: west}
    - {name: n2, zone: west}
    - {name: n3, zone: west}
    - {name: n4, zone: east}
    - {name: n5, zone: east}
    - {name: n6, zone: east}
    - {name: n7, zone: south}
    - {name: n8, zone: south}
    - {name: n9, zone: south}
duration: 40s
network:
  latency: {distribution: lognormal, median: 1ms, p99: 8ms}
  distances:
    - {between: [west, east], latency: {distribution: lognormal, median: 15ms, p99: 40ms}}
    - {between: [west, south], latency: {distribution: lognormal, median: 10ms, p99: 30ms}}
    - {between: [east, south], latency: {distribution: lognormal, median: 8ms, p99: 25ms}}
workload: {name: mv-register, rate: 200/s, keys: {count: 500}}
faults:
  - kill: {target: {zone: east}, restart-after: 4s, disk: wipe}
    at: 8s
  - partition: {shape: zone, target: {zone: west}}
    at: 20s
    for: 4s
heal: {at: 28s, converge-within: 5s}
goals: [disk-lost, all-keys-fetched]

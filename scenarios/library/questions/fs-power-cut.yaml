# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-power-cut
description: >
  Can files be read while a third of the servers have no power? Each block has replicas in two of three rooms. With
  --set system.options.across-zones=false, the ring ignores the rooms, and some files are only in the room without
  power.
system:
  name: ring-fs
  nodes:
    - {name: n1, zone: a}
    - {name: n2, zone: b}
    - {name: n3, zone: c}
    - {name: n4, zone: a}
    - {name: n5, zone: b}
    - {name: n6, zone: c}
    - {name: n7, zone: a}
    - {name: n8, zone: b}
    - {name: n9, zone: c}
    - {name: n10, zone: a}
    - {name: n11, zone: b}
    - {name: n12, zone: c}
  options: {copies: 2}
duration: 18s
warm-up: 1s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: files, clients: 40, rate: 200/s, timeout: 2s, keys: {count: 10}}
faults:
  - kill: {target: {zone: a}, restart-after: 6s}
    at: 6s
heal: {at: 13s, converge-within: 4s}
thresholds: {op-latency.max: "< 1s"}

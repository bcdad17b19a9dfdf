# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-full-disk
description: >
  Are the disks large enough? When one is full, the next server on the ring stores its blocks. With
  --set disk.capacity=4MB, all disks fill up and appends fail, while reads and renames continue.
system: {name: ring-fs, nodes: 9}
duration: 14s
warm-up: 1s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {capacity: 40MB}
workload: {name: files, clients: 40, rate: 200/s, keys: {count: 20}}
faults:
  - disk-full: {target: {nodes: [n4, n5]}}
    at: 3s
    for: 5s
heal: {at: 9s, converge-within: 4s}
thresholds: {failed: "< 1%"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: etcd-single-member
description: >
  A regression test for etcd issue 14370. Before versions 3.4.21 and 3.5.5, a cluster of one member could acknowledge a
  write before its log was synced, so a power cut lost the write. Later versions pass.
system: {name: real-etcd, nodes: 1}
seed: 2
duration: 7s
warm-up: 1s
workload: {name: register, clients: 4, rate: 100/s, keys: {count: 16}}
faults:
  - disk-stall: {}
    at: 3s
    for: 500ms
  - kill: {disk: lose-unsynced, restart-after: 500ms}
    at: 3400ms

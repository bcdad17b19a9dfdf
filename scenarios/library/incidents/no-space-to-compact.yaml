# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: no-space-to-compact
description: >
  A database needs temporary disk space to delete old data, and there is too little. The other servers have the same
  disk size and the same data, so none can take over. With --set disk.capacity=600kB, there is enough space. Based on
  Toyota's outage of 28 August 2023.
system: {name: raft-kv, nodes: 3, options: {snapshot-after: 4000}}
duration: 30s
warm-up: 1s
disk: {capacity: 400kB}
workload: {name: register, clients: 15, rate: 300/s, keys: {count: 3000}}
thresholds: {unavailable: ">= 0s"}  # the outage may last until the end

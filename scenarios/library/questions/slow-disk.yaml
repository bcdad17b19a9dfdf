# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: slow-disk
description: >
  How does a slow disk on the leader affect users? Not at all, if the leader keeps working while its disk syncs, because
  the other two disks are enough to commit a write. etcd's leader waits for its own disk: see the latencies with
  --set system.options.async-storage=false --set system.options.group-commit=true.
system: {name: raft-kv, nodes: 3, options: {async-storage: true}}
duration: 20s
warm-up: 1s
disk: {write: 100us, sync: 1ms}
workload: {name: register, clients: 20, rate: 200/s}
faults:
  - disk-slow: {target: {role: leader}, factor: 200}
    at: 5s
    for: 8s
thresholds: {write-latency.p99: "< 50ms", read-latency.p99: "< 50ms"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: coordinator-lost
description: >
  What happens to transactions when their coordinator fails? With Raft groups, the next leader quickly finishes them.
  With --set system.name=lock-db, the decisions are on one server's disk, and other transactions wait for its locks
  until it is back.
system: {name: raft-txn, nodes: 6}
duration: 20s
warm-up: 1s
network: {latency: 500us..1500us}
workload: {name: list-append, clients: 40, rate: 100/s, timeout: 2s, keys: {count: 60}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 8s}
    at: 5s
thresholds: {answered: "> 95%", op-latency.p99: "< 1s"}

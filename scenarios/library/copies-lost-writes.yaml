# yaml-language-server: $schema=../orrery-scenario.schema.json
name: copies-lost-writes
description: >
  How companies lose data: a primary acknowledges writes on its own, and is partitioned from its replicas. A replica is
  promoted, and the last seconds of writes are lost. With --set system.options.confirm=majority
  --set system.options.fencing=true, no write is lost.
system: {name: primary-copy, nodes: 3}
seed: 0x1
duration: 20s
warm-up: 2s
workload: {name: register, clients: 10, rate: 100/s}
faults:
  - partition: {target: {role: primary}}
    at: 5s
    for: 10s
checks: [no-confirmed-write-lost]
expect: no-confirmed-write-lost

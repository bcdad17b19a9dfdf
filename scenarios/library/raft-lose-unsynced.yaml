# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-lose-unsynced
description: >
  A minority of the servers lose power simultaneously, if possible during a write. Each unsynced write is kept, lost or
  torn, so everything that a server has announced must be on its disk.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {write: 100us, sync: 2ms..8ms}
workload: {name: register, rate: 100/s}
faults:
  - kill: {target: {mode: minority}, restart-after: 500ms..2s, moment: unsynced-write}
    every: 4s..7s
heal: {at: 48s, converge-within: 5s}
goals: [recovered, leader-changed]

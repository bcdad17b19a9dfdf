# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-elections
description: Leaders change in less time than the clock skew, so a transaction's timestamp may be older than an earlier read.
system:
  name: raft-txn
  nodes: 3
  options: {time: hybrid, clock-bound: 100ms, election-timeout: 20ms..40ms, heartbeat: 5ms}
duration: 3s
network: {latency: 200us..800us}
clock: {skew: 100ms}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 900ms, keys: {count: 6}}
faults:
  - kill: {target: {role: leader}, restart-after: 20ms}
    every: 500ms
heal: {at: 1500ms, converge-within: 1200ms}

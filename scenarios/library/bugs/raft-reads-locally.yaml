# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-reads-locally
description: >
  A planted bug: a leader serves reads from its own state without confirming that it is still the leader (dissertation
  §6.4). If it is partitioned from the other servers but not from clients, it returns stale values.
system: {name: raft-kv, nodes: 5, options: {mutant: R59}}
seed: 0x1
duration: 15s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: register, clients: 40, rate: 400/s, mix: {read: 19, write: 1}}
faults:
  - partition: {target: {role: leader}}
    every: 3s
    for: 2s
expect: linearizable

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: partition-while-waiting
description: >
  A partition separates peers while they wait for each other's replies. Mutual exclusion holds, and after the
  partition all waiting clients get the lock.
system: {name: lamport-lock, servers: 5}
seed: 1
duration: 40s
network: {latency: 1ms..8ms}
workload: {name: critical-section, clients: 5, timeout: 20s, think: 20ms, options: {length: 10ms}}
faults:
  - partition: {shape: halves}
    every: 8s
    for: 3s
heal: {at: 30s, converge-within: 5s}
goals: [entered]

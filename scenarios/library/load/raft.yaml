# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft
description: >
  A Raft cluster under load: each message takes CPU time, and the leader handles the most. `orrery run capacity`
  measures how much load this cluster can handle.
system: {name: raft-kv, nodes: 5}
duration: 10s
network: {latency: 500us..1500us}
cpu: {cores: 1, service-time: 50us, per-kilobyte: 10us}
workload: {name: register, clients: 200, rate: 1000/s, arrival: poisson, keys: {count: 1000}}

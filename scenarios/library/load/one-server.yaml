# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: one-server
description: >
  The M/M/1 queue from queueing theory: one server with Poisson arrivals and exponential service times. With service
  time S and utilisation r, the mean response time is S / (1 - r), and the 99th percentile is 4.6 times that: here 2.5
  ms and 11.5 ms. With more cores, it is M/M/c.
system: {name: raft-kv, nodes: 1, options: {election-timeout: 2ms..4ms, heartbeat: 1ms}}
duration: 60s
network: {latency: 0s}
disk: {read: 0s, write: 0s, sync: 0s}
cpu: {cores: 1, service-time: {distribution: exponential, mean: 1ms}}
workload: {name: register, clients: 500, rate: 600/s, arrival: poisson, keys: {count: 1000}}

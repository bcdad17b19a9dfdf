# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: dead-cache
description: >
  One of eight caches dies. With modulo, most keys move to a server that has not cached them, and the misses overload
  the servers. With the placement ring, which is consistent hashing, only the dead server's keys move.
system:
  name: load-balancer
  nodes: 8
  options: {policy: hash, placement: modulo, cache-size: 100, miss-cost: 30ms}
duration: 12s
warm-up: 7s
cpu: {service-time: 1ms}
workload: {name: requests, rate: 300/s, arrival: poisson, keys: {count: 400}, timeout: 5s}
faults:
  - {stop: {target: {nodes: [n3]}}, at: 8s}

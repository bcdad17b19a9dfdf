# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: small-zone
description: >
  Requests stay in their client's zone. When zone b loses two of its three servers, the last server gets half of all requests
  and is overloaded. Set zone-min-servers to 2 to let these requests use both zones.
system:
  name: load-balancer
  nodes: {zones: {a: 3, b: 3}}
  options: {zone-min-servers: 1}
duration: 20s
cpu: {service-time: {distribution: exponential, mean: 10ms}}
workload: {name: requests, rate: 220/s, arrival: poisson, zones: [a, b], timeout: 5s}
faults:
  - {stop: {target: {nodes: [n5, n6]}}, at: 5s}

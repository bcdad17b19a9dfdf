# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: slow-server
description: >
  One of four servers becomes three times slower. Round robin still sends it a quarter of the requests, so its queue
  decides the p99. Compare the policies least-connections and two-choices.
system: {name: load-balancer, nodes: 4, options: {policy: round-robin}}
duration: 20s
cpu: {service-time: {distribution: exponential, mean: 10ms}}
workload: {name: requests, rate: 110/s, arrival: poisson, timeout: 5s}
faults:
  - {slow: {target: {nodes: [n4]}, factor: 3}, at: 5s, for: 15s}

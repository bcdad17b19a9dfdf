# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: long-lived-connections
description: >
  Two of four gRPC servers restart. Their connections move to the other two servers and stay there, so those servers are
  overloaded while the restarted servers are idle. Set max-connection-age to 2s to spread the connections again.
system: {name: load-balancer, nodes: 4, options: {connections: 40, fail-timeout: 1s}}
duration: 20s
cpu: {service-time: {distribution: exponential, mean: 10ms}}
workload: {name: requests, rate: 210/s, arrival: poisson, timeout: 5s}
faults:
  - {stop: {target: {nodes: [n3, n4]}}, at: 3s, for: 1s}

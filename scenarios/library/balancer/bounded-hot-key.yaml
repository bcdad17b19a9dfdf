# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: bounded-hot-key
description: >
  One key gets 30% of the requests, which overloads its server. Bounded loads send the excess to the next
  servers on the ring, at the cost of more cache misses. Set balance-factor to 0 to see the overload.
system:
  name: load-balancer
  nodes: 6
  options: {policy: hash, placement: ring, balance-factor: 125, cache-size: 50, miss-cost: 5ms}
duration: 10s
warm-up: 3s
cpu: {service-time: {distribution: exponential, mean: 10ms}}
workload:
  name: requests
  rate: 260/s
  arrival: poisson
  keys: {count: 200, distribution: hotspot, hot: 1, hot-share: 30%}
  timeout: 5s
thresholds: {op-latency.p99: < 200ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: health-check-panic
description: >
  A shared dependency makes every server fail 20% of its requests. Passive health checks then remove all servers, and most
  requests fail. Set panic-threshold to 50% to keep using the servers, so that retries hide the errors.
system: {name: load-balancer, nodes: 6, options: {retry-on: [any, error-response]}}
duration: 20s
cpu: {service-time: {distribution: exponential, mean: 10ms}}
workload: {name: requests, rate: 200/s, arrival: poisson, timeout: 5s}
faults:
  - {errors: {target: {mode: all}, percent: 20%}, at: 5s, for: 10s}

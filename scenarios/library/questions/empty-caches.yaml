# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: empty-caches
description: >
  Does a store recover when every cache in front of it is flushed at the same time, and it gets twice as many reads as
  it can serve? Yes, if clients back off: a circuit breaker ends the overload after ten seconds. With
  --set workload.driver.circuit-breaker=null, responses arrive too late to fill a cache, and it never ends.
system: {name: dynamo-kv, nodes: 4, options: {replicas: 1, read-quorum: 1, write-quorum: 1}}
duration: 40s
cpu: {service-time: 4ms, queue: 200}
workload:
  name: mv-register
  clients: 40
  stages: [{rate: 300/s, for: 15s}, {rate: 2000/s, for: 25s}]
  keys: {count: 50}
  mix: {read: 100}
  timeout: 400ms
  driver: {attempt-timeout: 100ms, cache: 10m, circuit-breaker: {consecutive-failures: 3, open-for: 2s}}
faults:
  - kill:
      target:
        nodes: [
          c1, c2, c3, c4, c5, c6, c7, c8, c9, c10, c11, c12, c13, c14, c15, c16, c17, c18, c19, c20, c21, c22, c23,
          c24, c25, c26, c27, c28, c29, c30, c31, c32, c33, c34, c35, c36, c37, c38, c39, c40
        ]
      restart-after: 100ms
    at: 20s
checks: [no-exception]
thresholds: {throughput: {limit: "> 1500/s", from: 32s}}

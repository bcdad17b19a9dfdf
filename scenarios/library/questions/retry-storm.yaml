# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: retry-storm
description: >
  Can a short slowdown start a retry storm that never ends? Not if retries are limited to a tenth of the operations:
  requests then succeed as soon as the servers are fast again. With --set workload.driver.retry=null, they do not.
system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..2s, heartbeat: 200ms}}
duration: 25s
cpu: {service-time: 1ms}
workload:
  name: register
  clients: 120
  stages: [{rate: 20/s, for: 4s}, {rate: 240/s, for: 21s}]
  timeout: 2s
  keys: {count: 100}
  driver: {attempt-timeout: 100ms, retry: {budget: 10%}}
faults:
  - {slow: {target: {mode: all}, factor: 5}, at: 8s, for: 2s}
heal: {at: 15s, converge-within: 8s}
thresholds: {unavailable: "< 3s"}

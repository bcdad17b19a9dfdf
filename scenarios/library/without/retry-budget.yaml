# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: retry-budget
description: >
  All servers are slow for two seconds. Clients retry after 100 ms without a limit, and their retries keep the servers
  overloaded permanently: a metastable failure (Bronson et al., 2021). With driver.retry.budget set to 10%, it ends
  immediately.
system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..2s, heartbeat: 200ms}}
duration: 25s
cpu: {service-time: 1ms}
workload:
  name: register
  clients: 120
  stages: [{rate: 20/s, for: 4s}, {rate: 240/s, for: 21s}]
  timeout: 2s
  keys: {count: 100}
  driver: {attempt-timeout: 100ms}
faults:
  - {slow: {target: {mode: all}, factor: 5}, at: 8s, for: 2s}
heal: {at: 15s, converge-within: 8s}
expect: availability

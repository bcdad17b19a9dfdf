# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: contention
description: >
  Transactions of up to eight steps compete for a few keys. Compare the deadlock policies with
  --set system.options.deadlock=wait-die,wound-wait,no-wait.
system: {name: lock-db, nodes: 3}
duration: 5s
network: {latency: {distribution: exponential, mean: 500us}}
workload:
  name: list-append
  clients: 24
  think: 1ms
  timeout: 2s
  keys: {count: 60}
  options: {max-steps: 8}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redlock-passed-over
description: >
  Redlock has no queue. A client that tries at the right moment gets the lock, while a client that has waited a long
  time is repeatedly overtaken.
system: {name: redlock, servers: 5}
seed: 1
duration: 10s
network: {latency: 1ms..5ms}
workload: {name: critical-section, clients: 5, timeout: 10s, think: 5ms, options: {most-bypasses: 20}}
checks: [mutual-exclusion, bounded-bypass]
expect: bounded-bypass

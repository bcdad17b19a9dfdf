# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: bank
description: >
  The lock protects the accounts of a bank. A client pauses during a transfer until its lease has expired, then writes
  balances that others have changed meanwhile (L01), and money is lost.
system: {name: central-lock, servers: 1, options: {lease: 1s}}
seed: 1
duration: 30s
network: {latency: 1ms..6ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms, guards: bank}}
faults:
  - pause: {target: {reporter: true}}
    when: {event: lock-acquired, after: 100ms, times: 3}
    for: 4s
checks: [total-conserved]
expect: total-conserved

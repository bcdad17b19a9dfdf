# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-redlock
description: >
  Part of the bug-finding campaign: five stores that lose their keys in a crash and whose clocks jump, and a resource
  that checks fencing tokens.
system: {name: redlock, servers: 5, options: {ttl: 1s, store-timeout: 60ms, client-retry: 50ms, fencing: true, prolong: true, expiry-clock: monotonic, checks-lease: true, delayed-restart: true}}
duration: 12s
network: {latency: 1ms..20ms, loss: 1%, duplicate: 1%}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 3s, mix: {acquire: 3, try: 1}, options: {length: 10ms..700ms, extend: true}}
faults:
  - kill: {target: {nodes: [n1, n2, n3, n4, n5], mode: minority}, restart-after: 1ms..100ms}
    every: 200ms..3s
  - clock-jump: {target: {nodes: [n1, n2, n3, n4, n5], mode: majority}, by: 5s}
    every: 1s..4s
  - clock-skew: {by: -2s}
    every: 2s..5s
    for: 1s
  - clock-strobe: {by: 2s, period: 100ms}
    every: 2s..5s
    for: 1s
  # Redlock allows for a drift of 1 %.
  - clock-drift: {by: 5000ppm}
    every: 3s..5s
    for: 2s

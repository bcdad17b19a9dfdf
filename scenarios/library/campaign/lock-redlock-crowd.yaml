# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-redlock-crowd
description: >
  Part of the bug-finding campaign: five stores with durable, long-lived keys, and many clients.
system: {name: redlock, servers: 5, options: {expiry-clock: monotonic, ttl: 30s, durable: true, client-retry: 50ms, checks-lease: true}}
duration: 12s
network: {latency: 1ms..20ms}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 6, think: 20ms, timeout: 5s, options: {length: 10ms, patience: 6s}}

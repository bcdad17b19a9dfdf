# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-ricart-agrawala
description: >
  Part of the bug-finding campaign: five peers that send each request to all others, under partitions, loss and
  duplicates.
system: {name: ricart-agrawala-lock, servers: 5, options: {retransmit: 100ms, client-retry: 50ms, checks-lease: true}}
duration: 12s
network: {latency: 1ms..20ms, loss: 2%, duplicate: 2%}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 5, think: 50ms, timeout: 20s, options: {patience: 10s}}
nemesis: {profile: partitions, swarm: true, intensity: 40%}
heal: {at: 6s, core: [n1, n2, n3, n4, n5, n6], converge-within: 4s}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-suzuki-kasami
description: >
  Part of the bug-finding campaign: five peers that pass a token around and often lose it, because they crash, pause and
  are partitioned.
system: {name: suzuki-kasami-lock, servers: 5, options: {lease: 500ms, token-timeout: 250ms, client-retry: 50ms, fencing: true, checks-lease: true}}
duration: 14s
network: {latency: {distribution: lognormal, median: 2ms, p99: 40ms}, loss: 2%, duplicate: 2%}
disk: {sync: {distribution: lognormal, median: 3ms, p99: 60ms}}
workload: {name: critical-section, clients: 5, think: 20ms, timeout: 20s}
faults:
  - kill: {target: {nodes: [n1, n2, n3, n4, n5], mode: one}, restart-after: 1ms..400ms}
    every: 300ms..1500ms
  - pause: {target: {nodes: [n1, n2, n3, n4, n5], mode: one}}
    every: 900ms..3s
    for: 1ms..800ms
  - partition: {shape: halves, peers: servers}
    every: 1s..3s
    for: 200ms..900ms
heal: {at: 7s, core: [n1, n2, n3, n4, n5, n6], converge-within: 5s}

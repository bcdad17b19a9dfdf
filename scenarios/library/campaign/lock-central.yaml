# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-central
description: >
  Part of the bug-finding campaign: a lock server, a resource that checks fencing tokens, and a network with delays,
  clogged links and partitions.
system: {name: central-lock, servers: 1, options: {lease: 500ms, client-retry: 50ms, fencing: true, checks-lease: true}}
duration: 12s
network: {latency: 1ms..20ms, duplicate: 2%}
disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
workload: {name: critical-section, clients: 4, think: 20ms, timeout: 2s, mix: {acquire: 3, try: 1}, options: {length: 10ms..700ms, extend: true}}
nemesis: {profile: network, swarm: true, intensity: 50%}
faults:
  - loss: {percent: 2%, peers: all}
    at: 0s
    for: 8s
  - clog: {target: {nodes: [c1, c2, c3, c4], mode: one}}
    every: 1100ms..2500ms
    for: 1s
heal: {at: 8s, core: [n1, n2], converge-within: 3s}
thresholds: {lock-lost: {limit: "< 1", from: 9500ms}}

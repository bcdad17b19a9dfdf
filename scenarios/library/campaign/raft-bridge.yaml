# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-bridge
description: >
  Part of the bug-finding campaign: three servers with long leases, of which often only one can reach both others.
  Servers restart before a lease expires, and leaders hand over, even to paused servers. Clients rarely write, so a
  partitioned server can still win an election.
system:
  name: raft-kv
  nodes: 3
  options:
    election-timeout: 40ms..50ms
    heartbeat: 15ms
    client-retry: 30ms
    reads: lease
    lease: 38ms
    leader-stickiness: true
duration: 3s
network: {latency: {distribution: lognormal, median: 500us, p99: 15ms}, loss: 2%}
disk: {sync: 100us..500us}
workload: {name: register, clients: 4, think: {distribution: exponential, mean: 4ms}, keys: {count: 1}, mix: {read: 200, write: 1}, timeout: 100ms}
faults:
  - partition: {shape: bridge}
    every: {period: 300ms, first: 150ms}
    for: 250ms
  - kill: {target: {role: follower}, restart-after: 500us..3ms}
    every: {period: 20ms..60ms, times: 25}
  - transfer-leadership: {target: {role: follower}}
    every: {period: 60ms..150ms, first: 1s}
  - pause: {target: {role: follower}}
    every: {period: 100ms..130ms, first: 1s}
    for: 70ms..95ms
heal: {at: 2400ms, converge-within: 550ms}

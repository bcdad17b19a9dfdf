# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: kubernetes-lease
description: >
  A Kubernetes controller loses its lease although it is healthy, because the API server stalls for 13s, longer than the
  renew deadline of 10s. Later, the leader is killed. Fix: lease 60s and renewal-timeout 40s survive the stall, but the
  takeover after the kill is four times as long.
# The defaults of client-go's core clients: leaseDuration 15s, renewDeadline 10s, retryPeriod 2s.
# Not modelled: in Kubernetes, the standbys time the lease with their own clocks and poll with jitter. A leader that gives
# up usually exits and lets the lease run out. Here the servers time the lease, and the leader releases it and waits again.
system:
  name: raft-lock
  servers: 3
  options: {lease: 15s, renewal-timeout: 10s, renewal-interval: 2s, poll: 2s, expiry-interval: 100ms, checks-lease: true}
seed: 1
duration: 150s
workload: {name: leader-election, clients: 3}
faults:
  - {pause: {target: {nodes: [n1, n2, n3]}}, at: 20s, for: 13s}
  - {kill: {target: {role: holder}}, at: 60s}

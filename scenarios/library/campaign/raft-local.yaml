# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-local
description: Each server serves reads from its local state to clients that limit their retries and avoid unresponsive servers, under random faults of every kind.
system:
  name: raft-kv
  nodes: 3
  options: {election-timeout: 40ms..80ms, heartbeat: 10ms, reads: local, hand-over: exit, snapshot-after: 20}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
workload:
  name: register
  clients: 4
  think: {distribution: exponential, mean: 10ms}
  keys: {count: 2}
  timeout: 300ms
  driver:
    load-balancing: sticky
    attempt-timeout: 40ms
    keepalive-timeout: 80ms
    max-pool-size: 3
    retry: {max-attempts: 4, initial-backoff: 5ms, max-backoff: 20ms, budget: 50%}
    circuit-breaker: {consecutive-failures: 2, open-for: 100ms}
nemesis: {profile: all, swarm: true, intensity: 60%, budget: {damaged: 0}}
heal: {at: 2s, converge-within: 900ms}
checks: [causal, election-safety, log-matching, leader-completeness, state-machine-safety, replica-equality, replicas-catch-up]
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-clients
description: Clients hedge slow reads across several servers, limit their retries and avoid unresponsive servers, under random faults of every kind.
system:
  name: dynamo-kv
  nodes: 4
  options: {vnodes: 8, partitions: 16, replica-timeout: 40ms, anti-entropy-every: 50ms}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%, duplicate: 1%}
workload:
  name: mv-register
  clients: 4
  think: {distribution: exponential, mean: 10ms}
  keys: {count: 3}
  timeout: 300ms
  driver:
    load-balancing: round-robin
    attempt-timeout: 60ms
    hedging: {delay: 8ms, max-attempts: 3}
    retry: {max-attempts: 4, initial-backoff: 5ms, max-backoff: 20ms, budget: 50%}
    circuit-breaker: {consecutive-failures: 2, open-for: 100ms}
nemesis: {profile: all, swarm: true, intensity: 60%, budget: {damaged: 0}}
heal: {at: 2s, converge-within: 900ms}
thresholds: {answered: {limit: "> 80%", from: 2400ms}}

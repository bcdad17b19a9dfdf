# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-pipelining
description: >
  Distant servers with small batches. With up to 32 messages in flight to each follower, 400 operations per second
  complete in little more than a round trip each. With max-inflight 1, a follower gets 8 entries per round trip and
  falls behind.
system: {name: raft-kv, nodes: 3, options: {max-inflight: 32, max-entries: 4, election-timeout: 600ms..900ms, heartbeat: 100ms}}
duration: 30s
network: {latency: {distribution: lognormal, median: 20ms, p99: 30ms}, loss: 0.1%}
workload: {name: register, clients: 64, rate: 400/s}
faults:
  - loss: {percent: 20%}
    at: 10s
    for: 2s
heal: {at: 20s, converge-within: 5s}
goals: [leader-elected]
thresholds: {op-latency.p50: "< 150ms"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-unrepaired
description: >
  A store that ignores zones and has no anti-entropy stops keeping hints during partitions. One server crashes
  immediately after it detects a corrupt journal. Replicas need not converge, but quorum reads must stay correct.
system:
  name: dynamo-kv
  nodes: {count: 6, zones: [a, b, c]}
  options: {vnodes: 8, partitions: 16, replica-timeout: 40ms, client-retry: 80ms, client-rest: 1ms, gossip-every: 50ms, across-zones: false,
    anti-entropy: false, hints: true, hint-window: 100ms, handoff-every: 50ms}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: mv-register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 12}, timeout: 300ms}
faults:
  - partition: {shape: isolate}
    every: 400ms..600ms
    for: 50ms..350ms
  - disk-bit-rot: {target: {nodes: [n6]}, bits: 1}
    at: 2000ms
  - stop: {target: {nodes: [n6]}, restart-after: 1ms}
    at: 2000ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: log-damaged, times: 2}

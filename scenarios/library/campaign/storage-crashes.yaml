# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: storage-crashes
description: >
  Servers in three zones crash immediately after they have fetched their keys, or have detected a failed or empty disk.
system:
  name: dynamo-kv
  nodes: {count: 6, zones: [a, b, c]}
  options: {vnodes: 8, partitions: 16, replica-timeout: 40ms, client-retry: 80ms, client-rest: 1ms, gossip-every: 50ms,
    anti-entropy-every: 50ms}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 1%, duplicate: 1%}
disk: {sync: 500us..3ms}
workload: {name: mv-register, clients: 4, think: {distribution: exponential, mean: 10ms}, keys: {count: 12}, timeout: 300ms}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 20ms, disk: wipe}
    at: 300ms
  - add-node: {}
    every: {period: 300ms..600ms, first: 900ms, times: 2}
  - disk-sync-error: {target: {mode: one}, percent: 50%}
    every: 300ms..600ms
    for: 100ms
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: all-keys-fetched, times: 8}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: disk-lost, times: 2}
  - kill: {target: {reporter: true}, restart-after: 1ms..50ms}
    when: {event: disk-failed, times: 4}
heal: {at: 2s, converge-within: 900ms}

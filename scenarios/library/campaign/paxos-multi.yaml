# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-multi
description: >
  Part of the bug-finding campaign: a key-value store on Multi-Paxos whose leaders are partitioned or killed right after
  their election. The network loses, duplicates and reorders messages, and one server's disk is occasionally replaced.
  Chosen values are soon discarded, so a server that missed them needs a snapshot.
system:
  name: multi-paxos-kv
  nodes: 5
  options: {election-timeout: 15ms..40ms, heartbeat: 5ms, max-entries: 1, pre-vote: false, client-retry: 60ms,
    snapshot-after: 15, snapshot-keep: 3, snapshot-chunk: 60}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 3%, duplicate: 2%}
disk: {sync: 200us..3ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 10ms}, keys: {count: 2}, timeout: 300ms}
faults:
  - partition: {shape: isolate, target: {role: leader}}
    every: 60ms..200ms
    for: 10ms..50ms
  - partition: {shape: bridge}
    every: 150ms..350ms
    for: 20ms..100ms
  - kill: {target: {mode: minority}, restart-after: 1ms..60ms}
    every: 50ms..250ms
  - kill: {target: {nodes: [n5]}, restart-after: 1ms..50ms, disk: wipe}
    every: 300ms..1s
heal: {at: 2s, core: [n1, n2, n3, n4], converge-within: 900ms}

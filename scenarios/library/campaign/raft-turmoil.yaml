# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-turmoil
description: >
  Part of the bug-finding campaign: five servers whose leaders are partitioned or killed right after their election, so
  that most entries stay partly replicated and terms are short. Each message has one entry.
system:
  name: raft-kv
  nodes: 5
  options: {election-timeout: 15ms..40ms, heartbeat: 5ms, max-entries: 1, pre-vote: false, client-retry: 60ms}
duration: 3s
network: {latency: {distribution: lognormal, median: 1ms, p99: 10ms}, loss: 3%, duplicate: 2%}
disk: {sync: 200us..1ms}
workload: {name: register, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 300ms}
faults:
  # Ends before the heal: in plain Raft, two servers that can reach all others but not each other keep taking the
  # leadership from each other.
  - partition: {shape: isolate, target: {role: leader}}
    every: {period: 63ms, times: 31}
    for: 10ms..35ms
  - partition: {shape: bridge}
    every: {period: 173ms, times: 11}
    for: 20ms..80ms
  - kill: {target: {role: leader}, restart-after: 1ms..40ms}
    every: 25ms..80ms
  - kill: {target: {mode: minority}, restart-after: 1ms..40ms}
    every: 50ms..200ms
heal: {at: 2s, core: random-quorum, converge-within: 900ms}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-promise-forgotten
description: >
  A planted bug: an acceptor does not store its promises and accepted proposals on disk. After a crash, it helps to
  choose a second value. --scheduler exhaustive --timers 0 finds the shortest counterexample, which has 15 steps.
system: {name: paxos-synod, nodes: 5, options: {proposers: 2, propose-timeout: 5ms..60ms, mutant: P02}}
seed: 0x8
duration: 2s
network: {latency: 1ms..40ms, loss: 20%}
workload: {name: consensus, clients: 2, rate: 20/s}
faults:
  - kill: {target: {nodes: [n3, n4, n5], mode: one}, restart-after: 1ms..5ms}
    every: 5ms..20ms
checks: [agreement, consensus]
expect: agreement

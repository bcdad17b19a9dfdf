# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-own-value-kept
description: >
  A planted bug: a proposer proposes its own value although a promise reports an accepted one, which may have been
  chosen. --scheduler exhaustive --timers 0 finds the shortest path to two chosen values, which has 14 steps.
system: {name: paxos-synod, nodes: 5, options: {proposers: 2, propose-timeout: 5ms..60ms, mutant: P03}}
seed: 0x2
duration: 2s
network: {latency: 1ms..40ms, loss: 20%}
workload: {name: consensus, clients: 2, rate: 20/s}
checks: [agreement, consensus]
expect: agreement

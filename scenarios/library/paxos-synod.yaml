# yaml-language-server: $schema=../orrery-scenario.schema.json
name: paxos-synod
description: >
  Two proposers and three acceptors choose one value, while messages are lost and acceptors lose power. --scheduler
  exhaustive --timers 0 searches all orders of events, about six million states.
system: {name: paxos-synod, nodes: 5, options: {proposers: 2}}
duration: 10s
network: {latency: 500us..20ms, loss: 5%, duplicate: 5%}
workload: {name: consensus, clients: 2, rate: 5/s}
faults:
  - kill: {target: {nodes: [n3, n4, n5], mode: one}, restart-after: 10ms..200ms}
    every: 50ms..500ms
goals: [value-chosen]

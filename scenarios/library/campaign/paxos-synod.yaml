# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-synod
description: >
  Part of the bug-finding campaign: two proposers and three acceptors that lose power, on a network that loses,
  duplicates and reorders messages.
system: {name: paxos-synod, nodes: 5, options: {proposers: 2, propose-timeout: 5ms..60ms, client-retry: 50ms}}
duration: 2s
network: {latency: 1ms..40ms, loss: 20%, duplicate: 5%}
disk: {sync: 500us..5ms}
workload: {name: consensus, clients: 4, rate: 20/s}
nemesis: {profile: network, swarm: true, intensity: 40%}
faults:
  - kill: {target: {nodes: [n3, n4, n5], mode: one}, restart-after: 1ms..5ms}
    every: 5ms..30ms
  - kill: {target: {nodes: [n1, n2], mode: one}, restart-after: 1ms..20ms}
    every: 100ms..400ms

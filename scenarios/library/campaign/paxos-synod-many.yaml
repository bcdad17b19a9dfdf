# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: paxos-synod-many
description: >
  Part of the bug-finding campaign: three proposers and three acceptors under random faults of every kind, with a
  different mix for each seed.
system: {name: paxos-synod, nodes: 6, options: {proposers: 3, propose-timeout: 5ms..40ms, client-retry: 50ms}}
duration: 2s
network: {latency: {distribution: lognormal, median: 2ms, p99: 40ms}, loss: 3%, duplicate: 5%}
disk: {sync: 500us..5ms}
workload: {name: consensus, clients: 6, rate: 400/s}
# No disk is corrupted, because a corrupt last record cannot be distinguished from an unfinished write.
nemesis: {profile: all, swarm: true, intensity: 50%, budget: {damaged: 0}}

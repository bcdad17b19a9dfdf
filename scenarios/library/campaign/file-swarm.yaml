# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-swarm
description: A file system with small blocks and five metadata servers, under random faults of every kind.
system:
  name: ring-fs
  nodes: 9
  options: {metadata-servers: 5, block-size: 16384, election-timeout: 80ms..160ms, heartbeat: 25ms, vnodes: 8, block-timeout: 20ms, block-heartbeat: 40ms, dead-after: 250ms, repair-every: 60ms, client-retry: 80ms}
duration: 4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 1%, duplicate: 1%}
disk: {sync: 200us..3ms}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 400ms, options: {programs: 20}}
nemesis: {profile: all, swarm: true, intensity: 80%, budget: {damaged: 0}}
heal: {at: 2s, converge-within: 1900ms}

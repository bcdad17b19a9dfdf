# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: token-lost
description: >
  The peer that has Suzuki and Kasami's token crashes. The token is regenerated once every peer, including the crashed
  peer after its restart, has promised to reject the old token.
system: {name: suzuki-kasami-lock, servers: 5, options: {lease: 2s, token-timeout: 2s}}
seed: 1
duration: 60s
network: {latency: 1ms..8ms}
workload: {name: critical-section, clients: 5, timeout: 30s, think: 20ms, options: {length: 10ms, patience: 15s}}
faults:
  - kill: {target: {role: inside}, restart-after: 1s}
    every: 12s
heal: {at: 45s, converge-within: 12s}
goals: [token-missed, token-regenerated]

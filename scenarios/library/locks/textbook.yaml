# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: textbook
description: >
  The textbook lock (Ricart and Agrawala): ask all other nodes, wait for every reply, work, release. The network grows
  from a LAN to a continent and then to the whole world, and every acquisition waits for the farthest node.
system: {name: ricart-agrawala-lock, servers: 5}
seed: 1
duration: 40s
network: {latency: 250us..500us}
workload: {name: critical-section, clients: 5, think: 20ms, options: {length: 5ms, most-bypasses: 8}}
faults:
  - delay: {by: 10ms, peers: servers}
    at: 10s
    for: 10s
  - delay: {by: 40ms, peers: servers}
    at: 20s
    for: 10s
  - delay: {by: 150ms, peers: servers}
    at: 30s
    for: 10s
goals: [entered]

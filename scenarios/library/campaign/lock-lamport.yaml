# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-lamport
description: Peers that share a request queue are partitioned, and receive delayed and duplicated messages.
system: {name: lamport-lock, servers: 5, options: {retransmit: 50ms, client-retry: 50ms, checks-lease: true}}
duration: 6s
network: {latency: 1ms..20ms, loss: 2%, duplicate: 2%}
workload: {name: critical-section, clients: 5, think: 50ms, timeout: 20s, options: {patience: 10s}}
nemesis: {profile: network, swarm: true, intensity: 40%}
heal: {at: 3s, converge-within: 2900ms}

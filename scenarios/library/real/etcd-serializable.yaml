# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: etcd-serializable
description: >
  Real etcd with serializable reads. A member serves them from its own data, so a partitioned member returns stale
  values.
system: {name: real-etcd, nodes: 3, options: {reads: serializable}}
seed: 2
duration: 20s
warm-up: 3s
workload: {name: register, clients: 3, rate: 20/s, keys: {count: 2}}
nemesis: {profile: network, swarm: true, intensity: 40%, budget: {damaged: 0}}
heal: {at: 15s, converge-within: 5s}
expect: linearizable

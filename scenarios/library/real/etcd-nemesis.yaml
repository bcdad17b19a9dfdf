# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: etcd-nemesis
description: >
  Three real etcd servers under random faults, with a different mix for each seed. Reads and writes stay linearizable.
system: {name: real-etcd, nodes: 3}
seed: 1
duration: 20s
warm-up: 3s
workload: {name: register, clients: 3, rate: 20/s, keys: {count: 2}}
nemesis: {profile: all, swarm: true, intensity: 40%, budget: {damaged: 0}}
heal: {at: 15s, converge-within: 5s}

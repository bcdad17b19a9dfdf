# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: placement-table
description: >
  The measured properties of hashing algorithms and load balancers: keys moved, dependence on history, balance, weights,
  replicas, memory and speed.
study: placement-table
options:
  nodes: 50
  keys: 100000
  timed: true
  timed-nodes: [10, 1000, 100000]

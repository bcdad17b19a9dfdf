# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: vnode-dilemma
description: >
  More virtual nodes per node improve the load balance and speed up repairs, but then two crashes almost certainly lose
  the quorum of some key range.
study: vnode-dilemma
options:
  nodes: 100
  replicas: 3
  vnodes: [1, 4, 16, 64, 256]

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: data-loss
description: >
  How likely are you to lose data when several servers fail simultaneously? Shows the probability for a hash ring by
  number of virtual nodes, compared with theory, and the fraction of keys that is lost.
study: data-loss
options:
  nodes: 5000
  replicas: 3
  dead: [25, 50, 100]
  vnodes: [1, 4, 16, 64, 256]

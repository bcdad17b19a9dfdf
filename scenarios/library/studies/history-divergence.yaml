# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: history-divergence
description: >
  Two observers know the same nodes but saw the changes in different orders. Measures the fraction of keys that they map
  to different nodes.
study: history-divergence
options:
  nodes: 50
  rounds: 20

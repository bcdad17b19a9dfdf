# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: disruption
description: >
  The keys that move when nodes leave and join, compared with the minimum, for each algorithm and change.
study: disruption
options:
  nodes: 50
  changes: 30

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: starvation
description: >
  The least and most loaded nodes, for each algorithm. Some algorithms that avoid overloading nodes leave other nodes
  almost idle.
study: starvation
options:
  nodes: 100
  keys: 1000000

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: removal-order
description: >
  Half of the nodes leave one by one: from the end of the list, from its start, or in random order. For some algorithms,
  the order matters.
study: removal-order
options:
  nodes: 40
  leaving: 50

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: vnode-sweep
description: >
  The load balance and memory use of a hash ring with 1 to 1024 virtual nodes per node, measured over many rings. The
  balance is compared with theory.
study: vnode-sweep
options:
  nodes: 100
  rings: 100
  vnodes: [1, 4, 16, 64, 256, 1024]

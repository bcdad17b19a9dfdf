# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: bounded-loads
description: >
  Consistent hashing with bounded loads, for bounds from 1% to 100% above the mean: the load balance, the requests that
  are forwarded, and the requests that move when a node leaves.
study: bounded-loads
options:
  popularity: even
  percent: [1, 2, 5, 10, 25, 50, 100]

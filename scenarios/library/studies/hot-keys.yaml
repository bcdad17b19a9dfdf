# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: hot-keys
description: >
  A few keys receive most of the requests. Measures the maximum node load, with and without bounded loads.
study: bounded-loads
options:
  popularity: zipfian
  keys: 100000
  requests: 500000

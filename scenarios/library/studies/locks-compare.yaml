# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: locks-compare
description: >
  Compares distributed locks with 3 to 31 clients: the cost of an acquisition, measured and according to the papers, the
  effect of latency, and the failure rate when clocks jump and holders pause, with and without fencing tokens.
study: locks

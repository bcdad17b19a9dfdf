# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: two-of-three-places
description: >
  Two AWS regions share a peering point that drops most packets. The third site is healthy, but no majority can form.
  Based on PagerDuty's outage of 13 April 2013.
system:
  name: raft-kv
  nodes: [{name: n1, zone: aws-1}, {name: n2, zone: aws-2}, {name: n3, zone: linode}]
  options: {election-timeout: 1s}
duration: 60s
warm-up: 3s
network:
  distances:
    - {between: [aws-1, aws-2], latency: 5ms}
    - {between: [aws-1, linode], latency: 20ms}
    - {between: [aws-2, linode], latency: 20ms}
workload: {name: register, clients: 20, rate: 100/s}
faults:
  - {loss: {target: {nodes: [n1, n2]}, percent: 80%, peers: all}, at: 15s, for: 30s}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: half-a-switch
description: >
  A switch forwards only some packets, so n1 cannot reach the leader n3, while n2 reaches both. n1 keeps starting
  elections and forces healthy leaders to step down. With pre-vote set to true, n1 asks first and causes no disruption.
  Based on Cloudflare's outage of 2 November 2020.
system: {like: etcd-3.5, nodes: 3, options: {pre-vote: false}}
duration: 60s
workload: {name: register, rate: 200/s}
faults:
  - {transfer-leadership: {target: {nodes: [n3]}}, at: 5s}
  - {partition: {shape: groups, groups: [[n1, n2], [n2, n3]]}, at: 15s, for: 30s}

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: kafka-broker-lost
description: >
  A Kafka partition on three brokers, where first a follower and then the leader loses power. Each time, writes with
  acks=all wait 9 s until the controllers detect the failure. With --set system.options.confirm=alone (acks=1), only the
  second failure stops writes, but the latest acknowledged writes may be lost.
system: {like: kafka-3.9, nodes: 3}
profile: aws-three-zones
duration: 60s
workload: {name: register, clients: 10, rate: 100/s, mix: {write: 3, read: 1}}
faults:
  - kill: {target: {role: copy, mode: one}, restart-after: 12s}
    at: 15s
  - kill: {target: {role: primary}, restart-after: 12s}
    at: 35s

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: cassandra-clock
description: >
  A Cassandra-like cluster in which the last write wins, by the clients' clocks. One client's clock is a second ahead,
  so for a second after each of its writes, other clients' writes are acknowledged but lost.
system: {like: cassandra-4.1, nodes: 6, options: {read-quorum: 2, write-quorum: 2}}
profile: aws-three-zones
duration: 12s
workload: {name: mv-register, clients: 8, rate: 100/s, keys: {count: 20}}
faults: [{clock-skew: {target: {nodes: [c1]}, by: 1s}, at: 5s, for: 5s}]
expect: no-lost-writes

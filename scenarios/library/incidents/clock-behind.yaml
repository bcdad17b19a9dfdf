# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: clock-behind
description: >
  One server's clock is behind because its time service has failed. Updates that this server receives look older than
  the values that they replace, and are silently ignored. With --set system.options.conflicts=client-clock, the clients'
  clocks are used instead.
system: {like: cassandra-4.1, nodes: 3, options: {read-quorum: 2, write-quorum: 2, conflicts: server-clock}}
duration: 20s
workload: {name: mv-register, clients: 8, rate: 100/s, keys: {count: 20}, mix: {read: 1, write: 1}}
faults: [{clock-skew: {target: {nodes: [n1]}, by: -1s}, at: 5s, for: 10s}]
expect: no-lost-writes

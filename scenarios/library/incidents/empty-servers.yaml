# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: empty-servers
description: >
  Six servers join a Cassandra cluster one after another without the data that they own, and respond that it does not
  exist. With --set system.options.bootstrap=true, they receive the data first. Based on Monzo's outage of 29 July 2019.
system: {like: cassandra-4.1, nodes: 6, options: {read-quorum: 2, write-quorum: 2, bootstrap: false}}
duration: 20s
workload: {name: mv-register, clients: 10, rate: 200/s, keys: {count: 200}, mix: {read: 4, write: 1}}
faults:
  - {add-node: {}, every: {period: 1s, first: 5s, times: 6}}
expect: no-lost-writes

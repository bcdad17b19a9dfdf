# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: ring-last-write-wins
description: >
  A planted bug: the store keeps only the later of two concurrent writes, by wall-clock time. A server whose clock is
  behind acknowledges writes that no read ever returns.
system: {name: dynamo-kv, nodes: 3, options: {mutant: S02}}
seed: 0x1
duration: 20s
network: {latency: 1ms..10ms}
clock: {skew: 100ms}
workload: {name: mv-register, clients: 8, rate: 200/s, keys: {count: 10}}
expect: no-lost-writes

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: ring-serves-too-early
description: >
  A planted bug: a new owner serves requests before it has fetched its keys. A read from this owner and from another
  that missed the latest write does not return that write.
system:
  name: dynamo-kv
  nodes: 4
  options: {mutant: S07, partitions: 8, batch: 1, read-repair: false, anti-entropy: false}
seed: 0x2
duration: 30s
network: {latency: 1ms..10ms, loss: 5%}
workload: {name: mv-register, clients: 40, rate: 400/s, keys: {count: 400}}
faults:
  - add-node: {}
    every: 3s..5s
checks: [no-lost-writes]
expect: no-lost-writes

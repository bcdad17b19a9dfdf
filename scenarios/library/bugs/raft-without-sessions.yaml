# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-without-sessions
description: >
  A planted bug: a command that a client retries after a lost response is applied twice (dissertation §6.3). The second
  time, it overwrites values that others have written in the meantime.
system: {name: raft-kv, nodes: 5, options: {mutant: R66}}
seed: 0x3
duration: 5s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 10%}
workload: {name: register, clients: 3, think: {distribution: exponential, mean: 10ms}, keys: {count: 1}}
expect: linearizable

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-versions
description: Old versions are garbage-collected early, while lost messages delay the transactions that read them.
system: {name: raft-txn, nodes: 6, options: {time: hybrid, clock-bound: 1ms, keep-versions: 30ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 2ms}, loss: 2%}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: partitions, intensity: 50%}
heal: {at: 1500ms, converge-within: 1200ms}

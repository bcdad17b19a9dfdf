# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-interval
description: Clocks differ by their full known error, which transactions wait out, while servers are partitioned from each other.
system: {name: raft-txn, nodes: 6, options: {time: interval, clock-bound: 10ms}}
duration: 4s
network: {latency: {distribution: exponential, mean: 1ms}, loss: 1%, duplicate: 1%}
clock: {skew: 10ms}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 6}}
nemesis: {profile: partitions, intensity: 50%}
heal: {at: 2500ms, converge-within: 1200ms}

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-leader-isolated
description: >
  The leader loses the network for four seconds, three times. The others elect a new one, and the old one steps down
  when it comes back; entries that only it had appended are overwritten.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 0.1%}
workload: {name: register, rate: 100/s, keys: {count: 16, distribution: zipfian}}
faults:
  - partition: {target: {reporter: true}}
    when: {event: leader-elected, after: 3s, times: 3}
    for: 4s
heal: {at: 45s, converge-within: 5s}
goals: [leader-elected, leader-changed, entry-overwritten]

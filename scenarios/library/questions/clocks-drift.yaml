# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: clocks-drift
description: >
  Are fast reads still correct if clocks drift apart? Yes, if the leader confirms its leadership before each response.
  With --set system.options.reads=lease --set system.options.lease=140ms it does not, and a leader with a slow clock
  serves reads after its lease has expired.
system: {name: raft-kv, nodes: 3, options: {reads: read-index, leader-stickiness: true}}
duration: 20s
warm-up: 1s
workload: {name: register, clients: 20, rate: 300/s, keys: {count: 2}}
faults:
  - clock-drift: {target: {role: leader}, by: -400000ppm}
    at: 2s
    for: 10s
  - partition: {target: {role: leader}}
    every: 2s
    for: 1s
thresholds: {read-latency.p50: "< 20ms"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: rolling-upgrade
description: >
  How does an upgrade affect users? All servers are restarted, one after another. Each time the leader stops, clients
  wait for an election, which shows up as an outage. With --set system.options.election-timeout=1s..2s, they wait for
  seconds.
system: {name: raft-kv, nodes: 3, options: {election-timeout: 150ms..300ms}}
duration: 20s
warm-up: 3s
workload: {name: register, clients: 20, rate: 200/s}
faults:
  - rolling: {down: 2s, pause: 2s}
    at: 4s
thresholds: {unavailable: "< 1s", op-latency.p99: "< 1s", failed: "< 1%"}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: pipelining
description: >
  Distant servers, with one message at a time to each follower and one entry per message. That allows 25 commands per
  second, but 64 clients with a one-second timeout send more, so responses are late. With max-inflight set to 32, all
  requests succeed.
system: {name: raft-kv, nodes: 3, options: {max-inflight: 1, max-entries: 1, election-timeout: 600ms..900ms, heartbeat: 100ms}}
duration: 15s
network: {latency: 19ms..21ms}
workload: {name: register, clients: 64, rate: 200/s, timeout: 1s}
heal: {at: 6s, converge-within: 3s}
expect: availability

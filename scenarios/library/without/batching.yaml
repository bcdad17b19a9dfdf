# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: batching
description: >
  Distant servers, with up to 4 messages in flight to each and one entry per message. That allows 100 commands per
  second, but clients send more, so responses are late. With max-entries set to 64, waiting commands share a message.
system: {name: raft-kv, nodes: 3, options: {max-entries: 1, max-inflight: 4, election-timeout: 600ms..900ms, heartbeat: 100ms}}
duration: 15s
network: {latency: 19ms..21ms}
workload: {name: register, clients: 64, rate: 300/s, timeout: 500ms}
heal: {at: 6s, converge-within: 3s}
expect: availability

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: async-storage
description: >
  A disk sync takes 30 ms, and servers block during it. They can handle about thirty commands per second, but clients
  send more, so responses and heartbeats are late. With async-storage set to true, all commands that arrive during a
  sync share the next one.
system: {name: raft-kv, nodes: 3, options: {async-storage: false}}
duration: 15s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
disk: {sync: 30ms}
workload: {name: register, clients: 64, rate: 200/s, timeout: 500ms}
heal: {at: 6s, converge-within: 3s}
expect: availability

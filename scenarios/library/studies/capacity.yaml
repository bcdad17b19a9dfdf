# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: capacity
description: >
  How much load can a cluster handle? Specify your own scenario, and the latency that your users accept.
study: capacity
options: {scenario: load/raft, p99: 50ms}

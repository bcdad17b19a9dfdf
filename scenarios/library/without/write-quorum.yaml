# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: write-quorum
description: >
  Most servers of a file system restart at the same time, so new blocks are on only one disk, which then fails. With
  write-quorum set to 2, such appends wait, and no file is lost.
system: {name: ring-fs, nodes: 8, options: {write-quorum: 1}}
duration: 8s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: files, clients: 20, rate: 300/s, keys: {count: 4}}
faults:
  - {kill: {target: {nodes: [n5, n6, n7, n8]}, restart-after: 600ms}, at: 3s}
  - {kill: {target: {nodes: [n4]}, disk: wipe, restart-after: 100ms}, at: 3500ms}
heal: {at: 4s, converge-within: 3s}
expect: no-lost-file

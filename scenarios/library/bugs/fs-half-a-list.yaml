# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-half-a-list
description: >
  A file system's garbage collector asks which blocks are in use, and treats the first page of the response as the whole
  list (as in JuiceFS #6479). It frees the other blocks, so files lose data although no server has failed.
system: {name: ring-fs, nodes: 6, options: {mutant: F02}}
duration: 30s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: files, clients: 6, rate: 100/s, keys: {count: 2}}
checks: [no-lost-file]
expect: no-lost-file

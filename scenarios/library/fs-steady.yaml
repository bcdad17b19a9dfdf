# yaml-language-server: $schema=../orrery-scenario.schema.json
name: fs-steady
description: >
  How balanced is the load of a file system on a hash ring? Clients create, rename, append to and read files, and
  nothing fails. The report compares each server's bytes and requests with theory.
system: {name: ring-fs, nodes: 13, options: {vnodes: 64}}
duration: 30s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload: {name: files, clients: 60, rate: 400/s, keys: {count: 60}}

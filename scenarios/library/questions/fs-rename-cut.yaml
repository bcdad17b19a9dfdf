# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-rename-cut
description: >
  What happens to a rename if the server that executes it crashes halfway through? The metadata leader repeatedly
  crashes when only some of its followers have received the change. Each rename happens completely or not at all.
system: {name: ring-fs, nodes: 6}
duration: 14s
warm-up: 1s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
workload:
  name: files
  clients: 20
  rate: 200/s
  timeout: 2s
  keys: {count: 4}
  mix: {create: 2, mkdir: 1, rename: 6, append: 1, read: 1, list: 2}
faults:
  - kill: {target: {role: leader}, moment: mid-broadcast, restart-after: 500ms}
    every: 1500ms
heal: {at: 9s, converge-within: 4s}
thresholds: {unavailable: "< 1s"}

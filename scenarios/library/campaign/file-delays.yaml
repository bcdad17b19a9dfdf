# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-delays
description: >
  Part of the bug-finding campaign: a file system on a network that delays some messages by more than any timeout, so
  that appends and removals arrive late.
system:
  name: ring-fs
  nodes: 7
  options:
    vnodes: 8
    block-timeout: 5ms
    block-heartbeat: 40ms
    dead-after: 250ms
    repair-every: 60ms
    client-retry: 40ms
duration: 4s
network: {latency: 200us..2ms, loss: 1%, duplicate: 2%}
disk: {write: 20us, sync: 200us..500us}
workload: {name: files, clients: 6, think: {distribution: exponential, mean: 5ms}, keys: {count: 2}, timeout: 600ms}
faults:
  - delay: {by: {distribution: exponential, mean: 100ms}}
    every: 200ms..400ms
    for: 50ms..150ms
  - partition: {shape: isolate, target: {role: leader}}
    every: 400ms..900ms
    for: 100ms..350ms
heal: {at: 2s, converge-within: 1200ms}

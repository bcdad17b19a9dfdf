# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: file-syncs
description: Part of the bug-finding campaign. The only replica of each block is on a disk whose syncs fail, and servers lose power.
system: {name: ring-fs, nodes: 4, options: {copies: 1, write-quorum: 1}}
duration: 3s
disk: {write: 500us, sync: 2ms}
workload: {name: files, clients: 8, think: 1ms, timeout: 500ms}
faults:
  - disk-sync-error: {target: {nodes: [n4]}, percent: 30%}
    at: 300ms
    for: 300ms
  - kill: {target: {nodes: [n4]}, restart-after: 10ms}
    at: 800ms
heal: {at: 1500ms, converge-within: 1s}

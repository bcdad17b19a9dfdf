name: aborted-leadership-transfer-ends-no-lease
description: A leader rejects its own ticks while it tries to hand over to a dead server. That time must not count against a lease that is granted afterwards.
system: {name: raft-lock, servers: 3, options: {lease: 300ms, renewal-interval: 60ms, poll: 10ms, checks-lease: true}}
seed: 0x7E
duration: 1s
network: {latency: 3ms}
workload: {name: critical-section, clients: 2, think: 20ms, only: [c2/1, c1/2], timeout: 2s, mix: {acquire: 1}}
faults:
  - transfer-leadership: {target: {nodes: [n1]}}
    at: 20ms
  - kill: {target: {nodes: [n1]}}
    at: 20ms

name: request-after-its-release-blocks-no-lock
seed: 0x1
system: {name: central-lock, servers: 1, options: {lease: 10s, checks-lease: true}}
duration: 2s
network:
  latency: 1ms
  deliveries:
    - {from: c1, to: n1, kind: AcquireLock, number: 1, after: 1ms, again: 100ms}
    - {from: n1, to: c1, kind: LockGranted, number: 2, lost: true}
workload: {name: critical-section, clients: 1, think: 200ms, timeout: 20s, options: {length: 10ms}}
heal: {at: 500ms, converge-within: 1s}

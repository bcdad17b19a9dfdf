# check: deadlock-free
# signature: no client acquired the lock
# digest: 0x0000000000000001 (1 events, orrery 0.3.0)
name: slow
system: {name: redlock, servers: 1}
seed: 1
duration: 1s
network: {latency: 1ms, deliveries: [{from: c1, to: n1, kind: SetIfAbsent, number: 1, after: 5s}]}
workload: {name: critical-section, clients: 2, only: [c1/1], mix: {acquire: 1}, options: {patience: 40ms, length: 1ms}, think: 1ms}
checks: [deadlock-free]

name: deletion-by-a-stopped-client-loses-no-copy
system: {name: dynamo-kv, options: {ask: quorum, read-repair: false, anti-entropy-every: 50ms, replica-timeout: 40ms, tombstone-grace: 500ms, vnodes: 8, partitions: 16, batch: 10, client-retry: 80ms, client-rest: 1ms}}
seed: 0xF65C9
duration: 1.4s
network: {latency: {distribution: lognormal, median: 1ms, p99: 15ms}, loss: 2%, duplicate: 2%}
clock: {skew: 50ms, drift: 200ppm}
disk: {sync: 200us..3ms}
workload: {name: mv-register, clients: 1, think: {distribution: exponential, mean: 5ms}, timeout: 300ms, keys: {count: 4}, mix: {read: 3, write: 2, delete: 1}}
faults:
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 33.027566ms
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 58.645212ms
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 104.123373ms
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 149.659362ms
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 187.608277ms
  - stop: {target: {nodes: [c1]}, restart-after: 23.954037ms}
    at: 230.686964ms
  - kill: {target: {nodes: [n1, n3, n4]}, restart-after: 510.154925ms}
    at: 828.419566ms
checks: [replicas-durable]

# hint: The blue client holds the lock. Pause it until its lease expires and another client gets the lock.
# explanation: The holder's lease expired without the holder noticing, and the lock server granted the lock to another client. The first client then carried on,
# explanation: and the storage accepted its stale write. The next lesson prevents this with fencing tokens.
# cause: pause client
# read: Martin Kleppmann, How to do distributed locking, 2016
# solution: pause c1 for 3 s | faults.+={pause: {target: {nodes: [c1]}}, at: 300ms, for: 3s}
name: expired-lease
description: Clients take turns to update the storage server S2 while they hold the lock. The lease expires if its holder stops renewing it. Make two clients update the storage at the same time.
system: {name: central-lock, servers: 1, options: {lease: 1s, mutant: L01}}
seed: 1
duration: 8s
network: {latency: 10ms..30ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion-at-resource

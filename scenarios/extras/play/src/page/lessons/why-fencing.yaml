# hint: Do what broke the lock without fencing. Pause the holder until its lease expires.
# explanation: The old holder still believed that it had the lock. But its write carried an old token, and the storage had already seen a higher token,
# explanation: so it rejected the write. Fencing does not prevent two holders. It makes them harmless.
# cause: pause client
# read: Martin Kleppmann, How to do distributed locking, 2016
# solution: pause c1 for 3 s | faults.+={pause: {target: {nodes: [c1]}}, at: 300ms, for: 3s}
name: why-fencing
description: Now each grant comes with a higher fencing token, and the storage remembers the highest token that it has seen. Make it reject a late write.
system: {name: central-lock, servers: 1, options: {lease: 1s, mutant: L01, fencing: true}}
seed: 1
duration: 8s
network: {latency: 10ms..30ms}
workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
thresholds: {write-refused: ">= 1"}

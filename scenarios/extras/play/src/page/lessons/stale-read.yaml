# hint: An isolated leader does not know that it has been replaced, and clients can still reach it.
# explanation: A deposed leader kept serving reads while the new leader accepted writes. For linearizable reads, a leader must first confirm with a majority
# explanation: that it is still the leader.
# cause: pause server, partition server
# read: Kyle Kingsbury, Jepsen: etcd and Consul, 2014
# solution: isolate n3 for 5 s | faults.+={partition: {target: {nodes: [n3]}}, at: 2s, for: 5s}
name: stale-read
description: To save time, these leaders serve reads from memory, without contacting their followers. Make a client read a stale value.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms, mutant: R59}}
seed: 4
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 6, rate: 30/s, mix: {read: 8, write: 1}, keys: {count: 1}}
expect: linearizable

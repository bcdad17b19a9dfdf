# hint: Two of three replicas are a majority. Isolate S3, so that it misses some values. Then wipe the disk of S2, and isolate S1, the last replica that has them.
# explanation: Paxos is safe because any two majorities share a replica that remembers what it accepted. Here, that replica had lost its disk,
# explanation: so a new majority chose a different value for a slot that was already decided.
# cause: kill server, pause server, partition server, wipe server
# read: Michael et al., Recovering Shared Objects Without Stable Storage, 2017
# solution: isolate n3 for 2 s | faults.+={partition: {target: {nodes: [n3]}}, at: 1500ms, for: 2s}
# solution: wipe the disk of n2, back after 0.5 s | faults.+={kill: {target: {nodes: [n2]}, restart-after: 500ms, disk: wipe}, at: 3s}
# solution: isolate n1 for 4 s | faults.+={partition: {target: {nodes: [n1]}}, at: 3s, for: 4s}
name: forgotten-promises
description: A Multi-Paxos replica stores its promises and accepted values on disk. With this bug, a replica that has lost its disk votes again as if nothing had happened. Make the replicas disagree.
system: {name: multi-paxos-kv, nodes: 3, options: {mutant: P14}}
seed: 1
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 2, rate: 10/s}
checks: [agreement]
expect: agreement

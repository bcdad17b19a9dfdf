# Raft, section 2: five servers tolerate the failure of any two.
system: {name: raft-kv, nodes: 5}
workload: {name: register, rate: 20/s}
faults: [{kill: {target: {role: follower, mode: fixed, value: 2}}, at: 5s}]
#has PASSED .*
---
# Raft, section 2: without a majority nothing is committed, and nothing is lost.
system: {name: raft-kv, nodes: 5}
workload: {name: register, rate: 20/s}
faults: [{kill: {target: {role: follower, mode: fixed, value: 3}, restart-after: 4s}, at: 5s}]
#has   5s +4\.\d+s .*
#has   only 2 of 5 voters ran +5s +9s
#has PASSED .*
---
# Raft, section 5.3: a command takes one round trip to the leader and one to a majority.
system: {name: raft-kv, nodes: 3}
network: {latency: 10ms}
disk: {write: 0s, sync: 0s}
workload: {name: register, clients: 1, think: 100ms}
#has   p50 parts   network 40ms
---
# Paxos Made Simple, section 3: a stable leader needs only phase 2, which is one round trip.
system: {name: multi-paxos-kv, nodes: 3}
network: {latency: 10ms}
disk: {write: 0s, sync: 0s}
workload: {name: register, clients: 1, think: 100ms}
#has   p50 parts   network 40ms
---
# Dynamo, section 4.5: a write needs W replicas, so with W = N one failure blocks writes but not reads.
system: {name: dynamo-kv, nodes: 3, options: {replicas: 3, read-quorum: 1, write-quorum: 3}}
workload: {name: mv-register, clients: 200, rate: 200/s}
faults: [{kill: {target: {nodes: [n3]}, restart-after: 5s}, at: 5s}]
#has     write +3\d\d +2\.\d+% .*
#has     read +\d+ +100% .*
#not .*unavailable.*
---
# Dynamo, section 4.5: with N = 3 and R = W = 2, one failure goes unnoticed.
system: {name: dynamo-kv, nodes: 3, options: {replicas: 3, read-quorum: 2, write-quorum: 2}}
workload: {name: mv-register, clients: 200, rate: 200/s}
faults: [{kill: {target: {nodes: [n3]}, restart-after: 5s}, at: 5s}]
#has PASSED .*
#not .*unavailable.*
---
# Kleppmann, "How to do distributed locking": a holder that pauses beyond its lease still believes that it holds the lock.
system: {name: central-lock, servers: 1, options: {lease: 3s, fencing: false}}
workload: {name: leader-election, clients: 2}
faults: [{pause: {target: {role: holder}}, at: 5s, for: 6s}]
#has   election .* takeover 2s, several-holders 4s, .*
---
# The Redlock specification: the lock works while a majority of the stores is up.
system: {name: redlock, servers: 5}
workload: {name: critical-section, clients: 2, think: 100ms}
faults: [{kill: {target: {nodes: [n1, n2]}}, at: 5s}]
#has   \S+ mutual-exclusion .*
#has PASSED .*
#not .*unavailable.*
---
# Redis's documentation of replication: an isolated primary accepts writes that the failover loses.
system: {name: primary-copy, nodes: 3}
workload: {name: register, rate: 20/s}
faults: [{partition: {target: {role: primary}}, at: 5s, for: 8s}]
#has FAILED  linearizable failed
---
# Little's law: four clients in a closed loop with 40 ms per request and no pause complete 100 requests a second.
system: {name: raft-kv, nodes: 1}
network: {latency: 20ms}
disk: {write: 0s, sync: 0s}
workload: {name: register, clients: 4, think: 0s}
thresholds: {throughput: ">= 99/s"}
#has   \S+ throughput +100/s, .*

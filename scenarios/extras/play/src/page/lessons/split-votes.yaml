# hint: The arc around a server is its election timer. Select two servers, and choose Time out to fire both timers together.
# explanation: A server votes only once per term, and a candidate votes for itself. So simultaneous candidates compete for the remaining votes.
# explanation: If none gets a majority, the term has no leader, and the cluster must wait for the next timeout.
# cause: timeout server
# nodes: 2..4
# read: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.2, last paragraphs
# solution: fire the election timers of n1 and n4 | faults.+={timeout: {target: {nodes: [n1, n4]}, timer: election}, at: 2s}
# solution: fire the election timers of n2 and n3 | faults.+={timeout: {target: {nodes: [n2, n3]}, timer: election}, at: 2500ms}
# solution: fire the election timers of n1 and n4 | faults.+={timeout: {target: {nodes: [n1, n4]}, timer: election}, at: 3s}
name: split-votes
description: If several servers ask for votes at the same time, none may get a majority. Random timeouts make that rare. Force at least five elections.
system: {name: raft-kv, nodes: 4, options: {election-timeout: 800ms..1600ms, heartbeat: 200ms, pre-vote: false}}
seed: 3
duration: 8s
network: {latency: 40ms..80ms}
workload: {name: register, clients: 1, rate: 4/s}
thresholds: {election-started: ">= 5"}

# hint: Isolate a follower for a while, so that it misses entries. When it returns, fire its election timer before it catches up.
# explanation: A server with an outdated log won the election, so it can overwrite writes that were already acknowledged. In correct Raft, a server rejects candidates
# explanation: whose log is behind its own. Every majority includes a server with the committed entry, so this candidate would have lost.
# cause: kill server, pause server, partition server, timeout server
# read: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.4.1
# solution: isolate n1 for 2 s | faults.+={partition: {target: {nodes: [n1]}}, at: 2s, for: 2s}
# solution: fire the election timer of n1 | faults.+={timeout: {target: {nodes: [n1]}, timer: election}, at: 4010ms}
name: votes-without-logs
description: These servers have a bug. They vote for any candidate, without comparing logs. Elect a leader that is missing a committed entry.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms, pre-vote: false, mutant: R01}}
seed: 4
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 2, rate: 10/s}
expect: leader-completeness

# hint: Isolate the leader. Clients can still write to it, but it cannot reach a majority. Then let the partition heal.
# explanation: An old leader appended entries that never reached a majority. The new leader's log takes precedence, so those entries were overwritten.
# explanation: Raft broke no guarantee, because it had not acknowledged them to any client.
# cause: kill server, pause server, partition server
# read: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.3 and Fig. 7
# solution: isolate n5 for 4 s | faults.+={partition: {target: {nodes: [n5]}}, at: 2500ms, for: 4s}
name: not-committed
description: A log entry is drawn hollow until it is committed. Until then, the client gets no response, and the entry can be lost. Make a server discard an entry.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms}}
seed: 2
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 4, rate: 20/s}
thresholds: {entry-overwritten: ">= 1"}

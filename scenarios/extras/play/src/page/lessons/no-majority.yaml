# hint: How many of five servers can fail before the rest are no longer a majority? Select several servers, and kill them.
# explanation: Without a majority, Raft can neither elect a leader nor commit an entry. The remaining servers cannot know whether the others have crashed
# explanation: or are accepting writes behind a partition, so they stop responding rather than risk a split brain.
# faults last: the rest of the run
# cause: kill server, pause server, partition server
# nodes: 3..5
# read: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.3
# solution: kill n1, n2 and n3 | faults.+={kill: {target: {nodes: [n1, n2, n3]}}, at: 2s}
name: no-majority
description: Every decision needs a majority. If two of five servers fail, clients hardly notice. Cause an outage of more than four seconds.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms}}
seed: 5
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 2, rate: 8/s}
thresholds: {unavailable: "> 4s"}

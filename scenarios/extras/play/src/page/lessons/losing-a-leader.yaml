# hint: The leader is blue. Select it, kill it, and let the others run for a second or two.
# explanation: Heartbeats from the leader keep resetting the followers' election timers. When the heartbeats stop, a timer expires.
# explanation: That server starts a new term, and becomes the leader if a majority votes for it.
# cause: kill server, pause server, partition server
# read: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.2
# solution: kill n2, back after 2 s | faults.+={kill: {target: {nodes: [n2]}, restart-after: 2s}, at: 2s}
name: losing-a-leader
description: One server leads, and the others follow. If they stop hearing from the leader, they elect a new one. Force a change of leader.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms}}
seed: 7
duration: 8s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 2, rate: 8/s}
thresholds: {leader-changed: ">= 1"}

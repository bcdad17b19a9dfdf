name: free-play
description: Five Raft servers replicate a log. Kill the leader, partition the network or drop a message, and watch how the cluster responds.
system: {name: raft-kv, nodes: 5, options: {election-timeout: 600ms..1200ms, heartbeat: 200ms}}
seed: 7
duration: 10s
network: {latency: 20ms..60ms}
workload: {name: register, clients: 2, rate: 8/s}

name: standbys
system: {name: raft-lease-lock, servers: 3}
duration: 12s
warm-up: 1s
workload: {name: leader-election, clients: 3}
thresholds: {op-latency.max: "< 12s"}

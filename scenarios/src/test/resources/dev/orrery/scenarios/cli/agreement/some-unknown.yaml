name: some-unknown
duration: 10s
warm-up: 1s
system: {name: raft-kv, nodes: 3}
workload: {name: register, rate: 50/s}
thresholds: {op-latency.mean: "< 500ms", unavailable: "< 5s"}
nemesis: crashes

name: store
system:
  like: etcd-3.5
  nodes: {zones: {a: 2, b: 2, c: 1}}
profile: wan-three-regions
duration: 40s
workload: {name: register, rate: 30/s, mix: {read: 1, write: 1}, timeout: 10s}
faults:
  - {kill: {target: {zone: a}, restart-after: 15s}, at: 15s}
thresholds:
  op-latency.p99: {limit: "< 400ms", during: no-fault}
  unavailable: {limit: "< 8s", during: faults}
  answered: ">= 99.9%"

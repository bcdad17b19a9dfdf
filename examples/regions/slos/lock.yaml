name: lock
system:
  name: raft-lock
  servers: {zones: {a: 2, b: 2, c: 1}}
  options: {lease: 15s, poll: 500ms, client-retry: 500ms, fencing: true, release-on-stop: true}
profile: wan-three-regions
duration: 70s
workload: {name: leader-election, clients: 3, timeout: 5s}
faults:
  - {kill: {target: {zone: a}, restart-after: 15s}, at: 15s}
  - {stop: {target: holder, restart-after: 5s}, at: 45s}
thresholds:
  needless-losses: "<= 0"
  takeover: "< 2s"

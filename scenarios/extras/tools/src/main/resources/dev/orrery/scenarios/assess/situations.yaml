# The failure modes that `orrery assess` tests: faults or extra load, and settings that may mitigate them.
#
# $begin is the start time. $while outlasts the cluster's timeouts, and $briefly is too short to trigger them (see Timing). $leader is the leader or
# the primary, or any server if there is neither. $follower is one of its followers, and $followers are enough of them to leave the leader without a
# majority. $zone is each zone in turn. A load is a factor that applies for the rest of the run or for the specified time.
#
# $then is just before the end of a long fault that starts at $begin. $servers are all servers. $replicas are all followers, and require a lock service:
# without a lock service, partitioned followers elect a leader, which is the failure mode "the leader is partitioned".

"the leader loses power":
  faults: "[{kill: {target: $leader, restart-after: $while}, at: $begin}]"
  helps: ["system.options.election-timeout=500ms..1s", "system.options.failover-after=5s..6s", "system.options.confirm=majority --set system.options.fencing=true", "workload.driver.attempt-timeout=100ms"]

"the leader is partitioned":
  faults: "[{partition: {target: $leader}, at: $begin, for: $while}]"

"the leader crashes and restarts in 1 s":
  faults: "[{kill: {target: $leader, disk: keep, restart-after: 1s}, at: $begin}]"

"the leader pauses for $briefly":
  faults: "[{pause: {target: $leader}, at: $begin, for: $briefly}]"

"the leader pauses for $while":
  faults: "[{pause: {target: $leader}, at: $begin, for: $while}]"

"a follower loses power":
  faults: "[{kill: {target: $follower, restart-after: $while}, at: $begin}]"

"the leader loses its majority":
  faults: "[{kill: {target: $followers, restart-after: $while}, at: $begin}]"

"followers drop out, then the leader dies":
  faults: "[{partition: {target: $replicas}, at: $begin, for: $while}, {kill: {target: $leader, restart-after: $while}, at: $then}]"

"all servers lose power":
  faults: "[{kill: {target: $servers, restart-after: 5s}, at: $begin}]"

"the lock service is down":
  faults: "[{kill: {target: {nodes: [lock-service]}, restart-after: $while}, at: $begin}]"

# The effect of a pause depends on when the lease was last renewed, so the pauses start at different phases of the renewals.
"the lock service pauses for 8 s, repeatedly":
  faults: "[{pause: {target: {nodes: [lock-service]}}, every: 23s, for: 8s}]"

"zone $zone loses power":
  faults: "[{kill: {target: {zone: $zone}, restart-after: $while}, at: $begin}]"

"the leader's disk is 100 times slower":
  faults: "[{disk-slow: {target: $leader, factor: 100}, at: $begin, for: $while}]"
  helps: ["system.options.async-storage=true"]

"the leader's disk is full":
  faults: "[{disk-full: {target: $leader}, at: $begin, for: $while}]"

"clocks are wrong by up to 10 s":
  faults: "[{clock-skew: {target: {mode: minority}, by: 10s}, at: $begin, for: $while}]"
  helps: ["system.options.conflicts=client-clock"]

"the clock of a client is 10 s ahead":
  faults: "[{clock-skew: {target: {nodes: [c1]}, by: 10s}, at: $begin, for: $while}]"
  helps: ["system.options.conflicts=server-clock"]

"a clock runs 10 % slow":
  faults: "[{clock-drift: {target: $leader, by: -100000ppm}, at: $begin, for: $while}]"
  helps: ["system.options.reads=read-index"]

"an upgrade restarts all servers":
  faults: "[{rolling: {down: 2s, pause: 1s}, at: $begin}]"
  helps: ["system.options.hand-over=stop"]

"twice the load":
  load: 2
  helps: ["workload.driver.retry={budget: 10%}"]

"five times the load for 5 s":
  load: 5
  for: 5s

name: clock-set-back
description: >
  A bug of MicroRaft 0.9. A follower remembers the latest time of day at which it heard from the leader. After its clock
  is set back by a minute, that time lies in the future, and the follower trusts a dead leader for a minute. With a
  monotonic clock (the option clock) there is a new leader after seconds.
system: {name: microraft, nodes: 3}
seed: 1
duration: 40s
workload: {name: register, clients: 4, rate: 50/s, keys: {count: 4}}
faults:
  - clock-jump: {target: {mode: all}, by: -1m}
    at: 10s
  - kill: {target: {role: leader}}
    at: 12s
heal: {at: 13s, core: random-quorum, converge-within: 20s}
expect: availability

# A failing run, as small as `orrery shrink` makes it. `orrery replay` says whether it still fails.
# check: linearizable
# signature: key <n>: read #<n> by <node> answered nothing, although write #<n> by <node> had written <n> before it began, and no operation removed it
# digest: 0x020E2CA0636EF694 (11 events, orrery 0.1.0+gebbafae4)
# story:
#   20ms c1 invokes write of 0, 3
#   22ms c1 completes its write of 0: 3
#   50ms fault f1, kill: n1 is killed and is back in 1ms
#   50ms n1 is down: kill
#   51ms n1 boots again
#   51ms fault f1 ends
#   110ms c1 invokes read of 0
#   112ms c1 completes its read of 0: null
name: a-read-sees-the-last-write-shrunk
system: {name: tour, nodes: 1}
seed: 0x0
duration: 120ms
workload: {name: register, clients: 1, rate: 100/s, only: [c1/3, c1/12], keys: {count: 1}, mix: {read: 1, write: 1}}
faults:
  - kill: {target: {nodes: [n1]}, restart-after: 1ms}
    at: 50ms
expect: linearizable

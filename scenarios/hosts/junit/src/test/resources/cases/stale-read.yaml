# A failing run, as small as `orrery shrink` makes it. `orrery replay` says whether it still fails.
# check: linearizable
# signature: key <n>: read #<n> by <node> answered <n>, which write #<n> by <node> had replaced with <n> before the read began
# digest: 0x8F444862912E8A9C (24 events, orrery 0.1.0+g7af1df69)
# story:
#   10ms c2 invokes read of 0
#   12ms c2 completes its read of 0: null
#   40ms c2 invokes read of 0
#   42ms c2 completes its read of 0: null
#   80ms c3 invokes write of 0, 9
#   82ms c3 completes its write of 0: null
#   90ms c1 invokes write of 0, 10
#   92ms c1 completes its write of 0: null
#   100ms c2 invokes read of 0
#   102ms c2 completes its read of 0: 9
name: reads-from-backups-shrunk
system: {name: store-trials, nodes: 3}
seed: 0x0
duration: 110ms
network: {deliveries: [{from: n1, to: n2, kind: Write, number: 2, after: 15ms}]}
workload: {name: register, clients: 3, rate: 100/s, only: [c2/1, c2/2, c3/3, c1/4, c2/4], keys: {count: 1}, mix: {read: 1, write: 1}}
expect: linearizable

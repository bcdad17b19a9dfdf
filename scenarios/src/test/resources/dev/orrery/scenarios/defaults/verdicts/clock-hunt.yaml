name: clock-hunt
system: {name: dynamo-kv, nodes: 4, options: {conflicts: server-clock, hints: true, partitions: 16, tombstone-grace: 5m}}
hunt: true
seed: 0xF427B
duration: 10s
network: {latency: {p50: 1ms, p99: 20ms}, duplicate: 2%}
workload: {name: mv-register, rate: 50/s, keys: 5}
faults: [{add-node: {}, at: 2s}]
nemesis: {profile: network, intensity: 70%}
heal: {at: 5s}

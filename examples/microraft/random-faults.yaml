name: random-faults
description: Registers on MicroRaft under random crashes, pauses and restarts.
system: {name: microraft, nodes: 3}
duration: 40s
workload: {name: register, clients: 4, rate: 50/s, keys: {count: 4}}
nemesis: crashes
heal: {at: 20s, converge-within: 15s}

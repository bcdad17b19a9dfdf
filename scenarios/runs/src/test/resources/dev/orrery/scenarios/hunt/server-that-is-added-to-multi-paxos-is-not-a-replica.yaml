name: server-that-is-added-to-multi-paxos-is-not-a-replica
seed: 0x8
system: {name: multi-paxos-kv, nodes: 3}
duration: 3s
workload: {name: register, clients: 1, rate: 20/s}
faults: [{add-node: {}, at: 1ms}]
heal: {at: 1s, converge-within: 1s}

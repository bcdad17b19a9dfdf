name: server-that-is-added-to-peers-takes-no-part
seed: 0x8
system: {name: suzuki-kasami-lock, servers: 3}
duration: 1s
workload: {name: critical-section, clients: 2}
faults: [{add-node: {}, at: 100ms}]

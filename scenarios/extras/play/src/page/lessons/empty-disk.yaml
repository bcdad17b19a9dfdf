# hint: Select a server, and wipe its disk.
# explanation: The server restarted with an empty disk, but each of its keys had two more replicas on the ring. It fetched its key ranges from those replicas.
# cause: wipe server
# nodes: 1..1
# read: DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007, §4.7
# solution: wipe the disk of n3, back after 1 s | faults.+={kill: {target: {nodes: [n3]}, restart-after: 1s, disk: wipe}, at: 2s}
name: empty-disk
description: Each key is stored on three replicas. Select a server to see its part of the ring. Make a server lose all its keys, and watch it recover them.
system: {name: dynamo-kv, nodes: 5, options: {partitions: 16}}
seed: 1
duration: 8s
network: {latency: 20ms..60ms}
workload: {name: mv-register, clients: 2, rate: 4/s, keys: {count: 40}}
thresholds: {disk-lost: ">= 1", all-keys-fetched: ">= 6"}

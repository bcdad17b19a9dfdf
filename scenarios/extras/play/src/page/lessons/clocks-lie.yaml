# hint: S3 is the only lock server that both clients can reach. What if its clock jumps ahead while a client holds the lock?
# explanation: Both majorities include S3. If its clock jumps ahead, it expires the first client's lease early and grants a new lease, so each client counts three of five.
# explanation: Redlock is safe only while every server keeps its leases for their full duration.
# cause: clock-jump server
# read: Martin Kleppmann, How to do distributed locking, 2016
# solution: set the clock of n3 10 s ahead | faults.+={clock-jump: {target: {nodes: [n3]}, by: 10s}, at: 1s}
name: clocks-lie
description: In Redlock, five servers each grant a lease and expire it by their own clock. Each client can reach only three of them. Make two clients hold the lock at the same time.
system: {name: redlock, servers: 5, options: {ttl: 8s}}
seed: 1
duration: 12s
network: {latency: 5ms..15ms}
workload: {name: critical-section, clients: 2, timeout: 5s, think: 100ms, options: {length: 2s}}
faults:
  - partition: {shape: groups, groups: [[c1, n1, n2, n3, n6], [c2, n3, n4, n5, n6]]}
    at: 0s
    for: 12s
checks: [mutual-exclusion, mutual-exclusion-at-resource]
expect: mutual-exclusion

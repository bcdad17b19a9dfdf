# Raft with a planted bug (R01): servers vote for a candidate without comparing its log with their own.
name: votes
system: {name: raft-kv, nodes: 5, options: {mutant: R01}}
duration: 20s
workload: {name: register, rate: 50/s}
nemesis: partitions
checks: [linearizable, leader-completeness]

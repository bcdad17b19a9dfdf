name: pre-vote-never-ends
description: >
  A regression test for a bug of MicroRaft 0.7 that is fixed in 0.9.
  n2 restarts, and asks the others for their pre-votes. Meanwhile the leader n1 contacts it, which
  ends the pre-vote. In 0.7, preCandidateState is not cleared, and n2 never stands for election again. When n1 dies, n3 does
  stand, but has missed a second of the log, so n2 must reject it. The two have a majority, and never get a leader.
system: {name: microraft, nodes: 3}
seed: 3
duration: 40s
workload: {name: register, clients: 4, rate: 50/s, keys: {count: 4}}
faults:
  - kill: {target: {nodes: [n2]}, restart-after: 1s}
    at: 5s
  - pause: {target: {nodes: [n3]}}
    at: 10s
    for: 2s
  - kill: {target: {nodes: [n1]}}
    at: 11s
heal: {at: 12s, core: [n2, n3], converge-within: 20s}

name: removed-while-joining
system: {name: raft-kv, nodes: 1, options: {max-inflight: 16, check-quorum: true, leader-stickiness: true, reads: lease, lease: 10ms, snapshot-after: 5, snapshot-keep: 3, learners: false, hand-over: exit}}
seed: 0x7
duration: 14s
network: {latency: 1ms..5ms}
disk: {sync: 500us..3ms}
workload: {name: rw-register, clients: 4, think: 20ms..200ms, keys: {count: 100}}
faults:
  - add-node: {}
    at: 545.454545ms
  - remove-node: {leave-after: 272.727272ms, wait: true}
    at: 1.09090909s
  - partition: {direction: from}
    at: 1.090672235s
    for: 272.727272ms
  - kill: {restart-after: 87.922417ms}
    at: 1.091145945s
  - add-node: {}
    at: 1.636363635s
  - partition: {target: {mode: all}}
    at: 1.62421764s
    for: 272.727272ms
  - kill: {target: {mode: all}, restart-after: 57.671023ms}
    at: 1.719564146s
  - remove-node: {target: {role: leader}, leave-after: 272.727272ms, wait: true}
    at: 2.18181818s
  - add-node: {}
    at: 2.727272725s
  - partition: {target: {mode: all}, direction: to}
    at: 2.717545854s
    for: 272.727272ms
  - kill: {target: {mode: all}, restart-after: 12.906435ms}
    at: 2.736999596s
  - remove-node: {leave-after: 272.727272ms, wait: true}
    at: 3.27272727s
  - disk-stall: {}
    at: 3.267654515s
    for: 272.727272ms
  - kill: {restart-after: 30.109864ms}
    at: 3.371948326s
  - add-node: {}
    at: 3.818181815s
  - disk-stall: {target: {role: leader}}
    at: 3.817916251s
    for: 272.727272ms
  - kill: {target: {role: leader}, restart-after: 103.915123ms}
    at: 3.8650655s
  - remove-node: {leave-after: 272.727272ms, wait: true}
    at: 4.36363636s
  - clog: {strategy: swizzle, target: {mode: majority}}
    at: 4.358269382s
    for: 272.727272ms
  - disk-stall: {target: {mode: majority}}
    at: 4.369003338s
    for: 109.272127ms
  - add-node: {}
    at: 4.909090905s
  - remove-node: {target: {role: leader}, leave-after: 272.727272ms, wait: true}
    at: 5.45454545s
  - partition: {shape: bridge, target: {role: leader}}
    at: 5.453896897s
    for: 272.727272ms
  - kill: {target: {role: leader}, restart-after: 78.175273ms}
    at: 5.556776748s
heal: {at: 6s, converge-within: 4s}

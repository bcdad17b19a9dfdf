name: candidate-with-a-fired-timer-hears-no-leader
seed: 0x185CDAF072F01834
system: {name: raft-txn, nodes: 3, options: {time: hybrid, clock-bound: 20ms}}
duration: 1s
network: {latency: 690us, deliveries: [{from: n3, to: n1, kind: AppendEntries, number: 1, lost: true}]}
workload: {name: list-append, clients: 1, rate: 100/s, timeout: 600ms, keys: {count: 1}}
faults:
  - {timeout: {target: {nodes: [n3]}, timer: election}, at: 1ms}
  - {timeout: {target: {nodes: [n2]}, timer: election}, at: 10ms}
checks: [steady-leader]

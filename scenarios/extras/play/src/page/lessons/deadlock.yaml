# hint: Pause the run. Ask A to append to key 1 and then to key 2. At the same moment, ask B to append to key 2 and then to key 1.
# explanation: Each transaction held a lock that the other needed, so neither could finish. The database detected the cycle and aborted one transaction.
# explanation: You can avoid such deadlocks by always locking keys in the same order.
# nodes: 0..0
# read: Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, §3.2
# solution: ask c1 for txn, value [[append, 1, a1], [append, 2, a2]] | workload.operations.+={client: c1, f: txn, value: [[append, 1, a1], [append, 2, a2]], at: 2s}
# solution: ask c2 for txn, value [[append, 2, b1], [append, 1, b2]] | workload.operations.+={client: c2, f: txn, value: [[append, 2, b1], [append, 1, b2]], at: 2s}
name: deadlock
description: A transaction locks each key that it uses, and holds its locks until it ends. Select a client to send a transaction. Make two transactions wait for each other.
system: {name: lock-db, nodes: 3, options: {detect-every: 500ms, lock-timeout: 10s}}
seed: 1
duration: 8s
network: {latency: 60ms..100ms}
workload: {name: list-append, clients: 2, rate: 4/m, timeout: 5s, keys: {count: 4}}
thresholds: {deadlock: ">= 1"}

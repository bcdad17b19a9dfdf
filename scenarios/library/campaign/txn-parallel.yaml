# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: txn-parallel
description: Transactions commit before the decision is recorded, while coordinator failures and lost messages leave them half done.
system: {name: raft-txn, nodes: 6, options: {time: hybrid, commit: parallel, resend: 30ms}}
duration: 3s
network: {latency: {distribution: exponential, mean: 3ms}, loss: 3%, duplicate: 1%}
workload: {name: list-append, clients: 10, rate: 300/s, timeout: 600ms, keys: {count: 12}}
nemesis: {profile: crashes, intensity: 50%}
heal: {at: 1500ms, converge-within: 1200ms}

# Measurements of real products, each beside the scenario of its situation. All figures come from profiles or from the machines of the measurement,
# and none was fitted. `missing` says what the model lacks where the difference is large.

"etcd, 1 client: a write":
  measured: 1.6ms
  source: "etcd's documentation, op-guide/performance: version 3.2, 3 servers with 8 cores on Google Cloud"
  figure: op-latency.p50
  scenario: |
    system: {like: etcd-3.5, nodes: 3}
    network: {latency: 150us}
    duration: 8s
    workload: {name: register, clients: 1, mix: {write: 1}}

"etcd, 1 client: a linearizable read":
  measured: 700us
  source: "same as above"
  figure: op-latency.p50
  scenario: |
    system: {like: etcd-3.5, nodes: 3}
    network: {latency: 150us}
    duration: 8s
    workload: {name: register, clients: 1, mix: {read: 1}}

"etcd, 1,000 clients: writes":
  measured: 44341/s
  source: "same as above"
  figure: throughput
  missing: "etcd applies entries sequentially on one core"
  scenario: |
    system: {like: etcd-3.5, nodes: 3}
    network: {latency: 150us}
    duration: 6s
    workload: {name: register, clients: 1000, think: 0s, mix: {write: 1}, keys: {count: 1000}}
    checks: [no-exception]

"etcd, 1,000 clients: linearizable reads":
  measured: 141578/s
  source: "same as above"
  figure: throughput
  scenario: |
    system: {like: etcd-3.5, nodes: 3}
    network: {latency: 150us}
    duration: 5s
    workload: {name: register, clients: 1000, think: 0s, mix: {read: 1}, keys: {count: 1000}}
    checks: [no-exception]

"etcd: write outage after kill -9 of the leader":
  measured: 1.27s
  source: "etcd 3.4.16 with pre-vote, 3 servers on one machine, 20 kills: 0.98 s to 1.76 s"
  figure: unavailable
  runs: 40
  scenario: |
    system: {like: etcd-3.5, nodes: 3}
    profile: lan
    duration: 14s
    workload: {name: register, clients: 50, rate: 50/s, mix: {write: 1}}
    faults: [{kill: {target: {role: leader}}, at: 8s}]

"Redis with Sentinel: write outage after kill -9 of the primary":
  measured: 30.5s
  source: "Redis 8.8 with two replicas and three sentinels on one machine, 5 kills: 30.4 s to 30.5 s"
  figure: unavailable
  runs: 10
  scenario: |
    system: {like: redis-sentinel, nodes: 3}
    profile: lan
    duration: 60s
    workload: {name: register, clients: 50, rate: 50/s, mix: {write: 1}}
    faults: [{kill: {target: {role: primary}, disk: keep}, at: 18s}]

"PostgreSQL with Patroni: write outage after kill -9 of the primary":
  measured: 26.6s
  source: "PostgreSQL 18 and Patroni 3.0 with two replicas and etcd on one machine, 6 kills: 23.3 s to 29.9 s"
  figure: unavailable
  runs: 10
  scenario: |
    system: {like: postgres-patroni, nodes: 3}
    profile: lan
    duration: 60s
    workload: {name: register, clients: 50, rate: 50/s, mix: {write: 1}}
    faults: [{kill: {target: {role: primary}, disk: keep}, at: 18s}]

"ZooKeeper, 3 servers: reads":
  measured: 87000/s
  source: "Hunt et al., 2010, table 1: ZooKeeper 3 on machines with 2 cores"
  figure: throughput
  scenario: |
    system: {like: zookeeper-3.9, nodes: 3}
    profile: lan
    cpu: {cores: 2, service-time: 20us, kinds: {read: 72us}}
    duration: 16s
    workload: {name: register, clients: 2000, think: 0s, mix: {read: 1}, keys: {count: 1000}}
    checks: [no-exception]

"ZooKeeper, 3 servers: writes":
  measured: 21000/s
  source: "same as above; CPU time per write is 89 us, measured with ZooKeeper 3.9 on 2 cores. The profile has 338 us, measured on 16 cores"
  figure: throughput
  scenario: |
    system: {like: zookeeper-3.9, nodes: 3}
    profile: lan
    cpu: {cores: 2, service-time: 20us, kinds: {write: 89us}}
    duration: 16s
    workload: {name: register, clients: 2000, think: 0s, mix: {write: 1}, keys: {count: 1000}}
    checks: [no-exception]

"Spanner, 3 replicas: a write, including commit wait":
  measured: 13.9ms
  source: "Corbett et al., 2012, table 3: clocks differ by 4 ms, and a write takes 9.4 ms without that wait, which determines the disk latency"
  figure: op-latency.p50
  scenario: |
    system: {name: raft-txn, nodes: 3, options: {time: interval, clock-bound: 4ms}}
    network: {latency: 500us}
    disk: {sync: 3200us}
    duration: 10s
    warm-up: 2s
    workload: {name: rw-register, clients: 1, think: 20ms, keys: {count: 50}, options: {max-steps: 1, reads: 0}}

# Outages and lost writes of real products. Each row is the median of three to eight runs with three servers and default settings, unless it says
# otherwise. `fault` and `options` describe the same experiment for the product's profile.
#
# Method: each server had a network namespace on one busy machine. Power loss drops a server's packets and kills its processes. A partition drops the
# packets to other servers and to Patroni's etcd, but not to clients. One client per server wrote unique values, and all values were read back at the
# end. The outage is the longest time without an acknowledged write, and 0s means at most 0.3 s. `lost: all` means all writes since the last snapshot.
# Only MongoDB's `switch-after` was fitted to these measurements.

etcd-3.5:
  source: "etcd 3.4.23 with --pre-vote"
  rate: 20/s
  rows:
    "the leader loses power": {outage: 1.5s, fault: "kill: {target: {role: leader}}"}
    "the leader of five loses power": {outage: 1.3s, nodes: 5, fault: "kill: {target: {role: leader}}"}
    "the leader is killed": {outage: 1.5s, fault: "kill: {target: {role: leader}, disk: keep}"}
    "the leader pauses for 4 s": {outage: 1.4s, fault: "pause: {target: {role: leader}}, for: 4s"}
    "rolling restart": {outage: 200ms, fault: "rolling: {down: 2s, pause: 1s}"}
    "a follower loses power": {outage: 0s, fault: "kill: {target: {role: follower, mode: one}}"}
    "both followers lose power for 5 s": {outage: 7.9s, fault: "kill: {target: {role: follower, mode: all}, restart-after: 5s}"}

zookeeper-3.9:
  source: "ZooKeeper 3.9.3"
  rate: 10/s
  rows:
    "the leader loses power": {outage: 11.4s, fault: "kill: {target: {role: leader}}"}
    "the same, tickTime 1000, syncLimit 2":
      {outage: 4s, options: "{heartbeat: 500ms, election-timeout: 2s..2200ms}", fault: "kill: {target: {role: leader}}"}
    "the leader is killed": {outage: 2.2s, fault: "kill: {target: {role: leader}, disk: keep}"}

redis-sentinel:
  source: "Redis 7.0.15, with a Sentinel beside each server"
  rate: 10/s
  rows:
    "the primary loses power for 36 s": {outage: 31.7s, fault: "kill: {target: {role: primary}, restart-after: 36s}"}
    "the same for 12 s, down after 5 s": {outage: 6.4s, options: "{failover-after: 5s}", fault: "kill: {target: {role: primary}, restart-after: 12s}"}
    "the same for 30 s, and quorum 3":
      {outage: 30.6s, lost: all, options: "{failover-after: 5s, quorum: 3}", fault: "kill: {target: {role: primary}, restart-after: 30s}"}
    "the primary is killed for 1 s": {outage: 1.2s, lost: all, fault: "kill: {target: {role: primary}, disk: keep, restart-after: 1s}"}
    "the primary is partitioned for 36 s": {outage: 0s, lost: 458, fault: "partition: {target: {role: primary}}, for: 36s"}
    "the same for 75 s, down after 60 s":
      {outage: 0s, lost: 850, options: "{failover-after: 60s}", fault: "partition: {target: {role: primary}}, for: 75s"}
    "the same for 20 s, down after 5 s, one replica required":
      {outage: 0s, lost: 101, options: "{failover-after: 5s, min-replicas: 1}", fault: "partition: {target: {role: primary}}, for: 20s"}
    "rolling restart": {outage: 3.1s, fault: "rolling: {down: 2s, pause: 1s}"}
    "the disk is full for 36 s, with AOF":
      {outage: 26.9s, options: "{storage: log, save-every: 1s}", fault: "disk-full: {target: {role: primary}}, for: 36s"}

postgres-patroni:
  source: "PostgreSQL 15 with Patroni 3.0.2 and a separate etcd"
  rate: 10/s
  rows:
    "the primary loses power": {outage: 27.3s, fault: "kill: {target: {role: primary}}"}
    "the primary of two loses power": {outage: 26.6s, nodes: 2, fault: "kill: {target: {role: primary}, restart-after: 60s}"}
    "the primary is partitioned": {outage: 10.9s, lost: 163, fault: "partition: {target: {role: primary}}, for: 60s"}
    "the same, synchronous_mode": {outage: 28.4s, options: "{confirm: standby}", fault: "partition: {target: {role: primary}}, for: 60s"}
    "the synchronous standby loses power for 36 s":
      {outage: 36.6s, options: "{confirm: standby}", fault: "kill: {target: {nodes: [n2]}, restart-after: 36s}"}
    "both replicas lose power for 36 s": {outage: 0s, fault: "kill: {target: {role: copy, mode: all}, restart-after: 36s}"}
    "rolling restart": {outage: 2.1s, fault: "rolling: {down: 2s, pause: 1s}"}

mongodb-7:
  source: "MongoDB 7.0.34"
  rate: 10/s
  rows:
    "the primary loses power for 19 s": {outage: 17.8s, fault: "kill: {target: {role: primary}, restart-after: 19s}"}
    "rolling restart": {outage: 1.4s, fault: "rolling: {down: 2s, pause: 1s}"}

kafka-3.9:
  source: "Kafka 3.9.1, with overloaded brokers"
  rate: 10/s
  rows:
    "the leader loses power": {outage: 16.8s, fault: "kill: {target: {role: primary}}"}

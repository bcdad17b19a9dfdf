# How products behave with their defaults. What a scenario with `system: {like: etcd-3.5}` does not say itself is taken from here. Comments name
# the sources.

etcd-3.5:
  about: "etcd 3.5 with its default settings. Use it to study elections, disks, network latency, load and watches. Leases and compaction are not simulated."
  system:
    name: raft-kv
    options:
      heartbeat: 100ms            # TickMs in server/embed/config.go
      election-timeout: 1s..2s    # ElectionMs is 1000, and Raft picks a random timeout from T to 2T
      pre-vote: true              # PreVote in the same file
      check-quorum: true          # CheckQuorum where the server starts Raft
      reads: read-index           # ReadOnlySafe, Raft's default
      max-inflight: 512           # maxInflightMsgs in server/etcdserver/raft.go
      async-storage: false        # the Raft loop waits until the log is saved
      group-commit: true          # entries that arrive in the meantime are saved in one batch
      hand-over: stop             # TryTransferLeadershipOnShutdown
      snapshot-after: 100000      # DefaultSnapshotCount
      snapshot-keep: 5000         # DefaultSnapshotCatchUpEntries
  # CPU time per request at full load, with values of 1 KB, in etcd-io/dbtester (etcd 3.1 to 3.3, 2017 and 2018). The time for messages
  # between servers is assumed.
  cpu: {cores: 8, service-time: 20us, kinds: {write: 115us, read: 55us}}
  warm-up: 4s

consul-1.20:
  about: "Consul 1.20 servers with raft_multiplier 5, the default. Use it to study elections, disks, network latency and load in the key-value store. Agents, gossip and sessions are not simulated."
  system:
    name: raft-kv
    options:
      heartbeat: 500ms            # a tenth of hashicorp/raft's heartbeat timeout
      election-timeout: 5s..15s   # T is 1s times raft_multiplier; a follower checks every T to 2T whether it has heard nothing for T
      pre-vote: true              # raft_prevote_disabled is false
      check-quorum: true          # a leader steps down without its lease
      leader-stickiness: true     # a follower with a leader rejects other candidates
      reads: lease                # consistency mode "default"
      lease: 2500ms               # LeaderLeaseTimeout, 500ms times raft_multiplier
      max-entries: 64             # MaxAppendEntries
      max-inflight: 128           # pipelined requests of the transport
      async-storage: false        # the leader saves entries before it sends them
      group-commit: true
      snapshot-after: 16384       # raft_snapshot_threshold
      snapshot-keep: 10240        # raft_trailing_logs
  # As for etcd-3.5, with Consul 0.7 and 0.8.
  cpu: {cores: 8, service-time: 20us, kinds: {write: 525us, read: 127us}}
  warm-up: 12s

zookeeper-3.9:
  about: "ZooKeeper 3.9 with its sample configuration. Use it to study stale reads, power loss, disks, network latency and load. Sessions and watches are not simulated."
  system:
    name: raft-kv
    options:
      heartbeat: 1s               # half of tickTime, 2 s
      election-timeout: 10s..11s  # syncLimit, 5 ticks; then the servers elect a new leader immediately
      reads: local                # each server serves its own clients
      hand-over: exit             # followers detect that the connection to the leader has closed
      max-inflight: 1000          # proposals do not wait for responses
      async-storage: true         # SyncRequestProcessor runs in a separate thread
      snapshot-after: 100000      # snapCount
  # As for etcd-3.5, with ZooKeeper 3.4 and 3.5.
  cpu: {cores: 8, service-time: 20us, kinds: {write: 338us, read: 72us}}
  checks: [causal, leader-completeness]  # reads may be stale, so registers are not linearizable
  warm-up: 14s

postgres-patroni:
  about: "PostgreSQL with streaming replication and Patroni, with their default settings. Use it to study failovers and lost writes. SQL, crash recovery time, pg_rewind, the watchdog and failsafe_mode are not simulated."
  system:
    name: primary-copy
    options:
      failover: lease             # the leader lock in etcd, Consul, ZooKeeper or Kubernetes
      failover-after: 30s         # ttl
      renew-every: 10s            # loop_wait
      renew-timeout: 10s          # retry_timeout
      fencing: true               # a primary that cannot renew its lock is demoted
      confirm: alone              # synchronous_mode is false
      max-lag: 60s                # wal_sender_timeout
      durable: true               # synchronous_commit is on
      promote: latest             # the replica with the latest position in the log
      promotion-lag: 1048576      # maximum_lag_on_failover
      hand-over: stop             # a primary that stops releases its lock
  warm-up: 15s

redis-sentinel:
  about: "Redis with replicas and Sentinel, configured as in sentinel.conf. Use it to study failovers and lost writes. Data types, Redis Cluster, the time to load and transfer data, and Sentinel's failover-timeout are not simulated."
  system:
    name: primary-copy
    options:
      failover: monitors          # three Sentinels, each on the machine of a server, with a majority as their quorum
      failover-after: 30s         # down-after-milliseconds
      confirm: alone              # without WAIT
      min-replicas: 0             # min-replicas-to-write
      max-lag: 10s                # min-replicas-max-lag
      durable: false              # appendonly is no
      storage: snapshot
      save-every: 5m              # save 300 100
      promote: latest             # the replica with the highest offset
  warm-up: 15s

mongodb-7:
  about: "A MongoDB 5 to 7 replica set with its default settings. Use it to study elections and lost writes. Queries, shards, arbiters, priorities and read concerns are not simulated."
  system:
    name: primary-copy
    options:
      confirm: majority           # the default write concern since version 5
      durable: true               # writeConcernMajorityJournalDefault is true
      promote: latest             # an election compares the logs
      fencing: true               # a primary that cannot reach a majority steps down
      hand-over: stop             # a primary that shuts down steps down first
      heartbeat: 2s               # heartbeatIntervalMillis
      failover-after: 10s..11500ms  # electionTimeoutMillis, and up to 15 % more
      renew-timeout: 10s          # electionTimeoutMillis
      switch-after: 5s..6s        # in the logs of version 7.0, a secondary waits this long for its unresponsive sync source
  warm-up: 8s

cassandra-4.1:
  about: "Cassandra 4.1 with three replicas and consistency level ONE, the default of its drivers. Use it to study lost and stale writes, clocks and outages. Compaction, repairs and lightweight transactions are not simulated."
  system:
    name: dynamo-kv
    options:
      read-quorum: 1              # LOCAL_ONE; with QUORUM it is 2
      write-quorum: 1
      conflicts: client-clock     # drivers send write timestamps since protocol version 3
      read-first: false
      hints: true                 # hinted_handoff_enabled
      handoff-every: 10s          # HintsService
      hint-window: 3h             # max_hint_window
      tombstone-grace: 240h       # gc_grace_seconds
      durable: false              # commitlog_sync is periodic
      anti-entropy: false         # only nodetool repair compares replicas
      gossip-every: 1s            # intervalInMillis in Gossiper
      replica-timeout: 2s         # write_request_timeout
      client-retry: 2s            # basic.request.timeout of the Java driver
      vnodes: 16                  # num_tokens; Cassandra spreads them more evenly
  # 1.1 million writes per second on 288 machines with 4 cores: Netflix, Benchmarking Cassandra Scalability on AWS, 2011. That is 1 ms per write, or
  # for about six messages.
  cpu: {cores: 8, service-time: 170us}
  warm-up: 2s

kafka-3.9:
  about: "One partition of Kafka 3.9, replicated to all brokers, with acks=all and separate controllers (KRaft). Use it to study failovers and lost writes. Consumers, transactions and failovers among the controllers are not simulated."
  system:
    name: primary-copy
    options:
      failover: lease             # the leader's session with the controllers
      failover-after: 9s          # broker.session.timeout.ms
      renew-every: 2s             # broker.heartbeat.interval.ms
      resume: false               # a restarted broker cannot register until its old session has expired
      confirm: in-sync            # acks is all since version 3.0; with acks=1 it is alone
      min-replicas: 0             # min.insync.replicas is 1, which counts the leader
      max-lag: 30s                # replica.lag.time.max.ms
      durable: false              # log.flush.interval.messages is unlimited
      save-every: 30s             # Linux writes dirty pages back after 30 s
      promote: latest             # unclean.leader.election.enable is false
      hand-over: stop             # controlled.shutdown.enable is true
      heartbeat: 500ms            # replica.fetch.wait.max.ms
  warm-up: 13s

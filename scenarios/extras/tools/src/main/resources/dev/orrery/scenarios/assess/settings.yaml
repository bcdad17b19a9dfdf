# What `orrery assess` knows about each product.
#
# settings    Settings to try, in the product's own syntax. List only values that the product accepts. For example, Patroni rejects a ttl below 20,
#             and requires loop_wait + 2 * retry_timeout <= ttl.
# validated   The failure modes in which the profile agrees with the real product, in the calibration study or in a test. ValidatedTest checks this.
# cannot-say  The failure modes whose result depends on behaviour that the profile omits, with the reason. `load` stands for those with extra load.
# min-timeout The failure modes that count as cannot-say if the failover timeout is shorter than a duration.
# assumes     A sentence for the limits of the assessment.

etcd-3.5:
  settings: ["election-timeout: 500, heartbeat-interval: 50"]
  validated:
    - the leader loses power
    - the leader is partitioned
    - the leader crashes and restarts in 1 s
    - the leader pauses for $briefly
    - the leader pauses for $while
    - a follower loses power
    - the leader loses its majority
    - an upgrade restarts all servers
  cannot-say:
    "the leader's disk is full": etcd preallocates its log, and exits when it cannot

consul-1.20:
  settings: ["raft_multiplier = 1"]
  cannot-say:
    "the leader's disk is full": Consul's handling of disk errors is not simulated

zookeeper-3.9:
  settings: ["tickTime=2000, syncLimit=2"]   # the default tickTime, because initLimit and the session limits are also counted in ticks
  validated: [the leader loses power]
  assumes: With tickTime=1000 and syncLimit=2, a real ensemble took 4 s to replace a leader that lost power, and the model takes 2 s.
  cannot-say:
    "the leader crashes and restarts in 1 s": a real ensemble took 2.2 s to recover, and the model recovers far sooner
    all servers lose power: a restarted ZooKeeper server starts an election immediately, but the model waits for syncLimit
    "the leader's disk is full": ZooKeeper preallocates its log, and exits when it cannot

cassandra-4.1:
  settings: ["consistency = LOCAL_QUORUM", "commitlog_sync: batch", "advanced.timestamp-generator.class = ServerSideTimestampGenerator"]
  cannot-say:
    "the leader's disk is full": commit_failure_policy is not simulated

postgres-patroni:
  settings: ["ttl: 20, loop_wait: 10, retry_timeout: 5", "synchronous_mode: true, synchronous_commit: on"]
  validated:
    - the leader loses power
    - the leader is partitioned
    - a follower loses power
    - the leader loses its majority
    - the lock service is down
  cannot-say:
    "the leader pauses for $while": a resumed Patroni 3.0 took its lock back and lost the new primary's writes, which is not simulated
    "the leader's disk is full": PostgreSQL exits and Patroni restarts it, which is not simulated
    load: the CPU time of a request is unknown, so set `cpu` in the scenario

redis-sentinel:
  settings: ["down-after-milliseconds 5000", "min-replicas-to-write 1", "appendonly yes", "appendonly yes, appendfsync always"]
  validated:
    - the leader loses power
    - the leader is partitioned
    - the leader crashes and restarts in 1 s
    - the leader pauses for $briefly
    - the leader pauses for $while
    - a follower loses power
    - the leader loses its majority
    - zone $zone loses power
  # If Sentinel fails over during a restart, the real primary comes back as a second primary and loses the writes that it accepts. The model asks
  # the monitors first. Sentinel counts its timeout from the last response, which can be a second before the server stops.
  min-timeout:
    "the leader crashes and restarts in 1 s": 2s
    an upgrade restarts all servers: 4s
  cannot-say:
    "clocks are wrong by up to 10 s": Sentinel's TILT mode is not simulated
    load: the CPU time of a request is unknown, so set `cpu` in the scenario

mongodb-7:
  settings: ["electionTimeoutMillis: 5000", "w: majority"]
  validated: [the leader loses power]
  cannot-say:
    "the leader's disk is full": mongod exits, which is not simulated
    load: the CPU time of a request is unknown, so set `cpu` in the scenario

kafka-3.9:
  settings: ["broker.session.timeout.ms=4000, broker.heartbeat.interval.ms=1000", "acks=all", "acks=all, min.insync.replicas=2", "unclean.leader.election.enable=false", "log.flush.interval.messages=1"]
  assumes: >-
    Each simulated broker holds one replica of the partition.
    After a leader lost power, real brokers took 16.8 s to recover, and the model takes 8.7 s.
  cannot-say:
    "the leader's disk is full": a broker takes its log directory offline, which is not simulated
    "the leader's disk is 100 times slower": the throttling of dirty pages is not simulated
    load: the CPU time of a request is unknown, so set `cpu` in the scenario

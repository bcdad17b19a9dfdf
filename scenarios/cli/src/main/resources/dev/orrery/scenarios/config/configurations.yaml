# Maps each product's own configuration to scenario options.
#
# names          Matches the product's images, services and charts.
# sections       Matches the path that may precede a key, in the product's files and in Helm values.
# variables      Matches the prefix of the product's environment variables.
# keys           The simulated settings. A key is an integer from `min` (default 1) to `max`, unless it is a `duration` or has `words`. The words yes and on
#                mean true, and no and off mean false. `also` lists other names, `means` replaces a value, and the product raises a value below `floor`.
#                `members` is also set from member lists, and from the number of pods or Compose services.
# options        A rule for each option. A rule is a sum of products, a range of two sums, a word, a table that selects a rule by a value ("*" matches any
#                value), or a list whose first applicable rule is used. A rule applies if the file has a key that it uses, and the other keys have a `default`.
# warnings       Rules that yield a message: a problem, a semicolon and a fix. A table may also select by a comparison with <.
# not-simulated  Settings that are only listed, unless they are also under `voids`, each with a pattern for the values that need no mention.
# voids          Settings that the model cannot honour, so that no run can pass. `when` matches the value, `if` is a rule on other keys that must yield true,
#                and `why` has the consequence, a semicolon and a fix. A setting may have a list of such entries.
#
# A product often applies a setting only for some values of another setting. Write such a rule as a table on that other setting.

etcd-3.5:
  names: etcd
  sections: '(etcd\.)?(local\.)?(config\.|configuration\.|extraArgs\.)?'
  variables: ETCD_
  keys:
    members: {also: [replicaCount, replicas, statefulset.replicaCount]}
    heartbeat-interval: {default: 100, also: [heartbeatInterval]}
    election-timeout: {default: 1000, also: [electionTimeout]}
    snapshot-count: {means: {0: 100000}, also: [snapshotCount]}
    pre-vote: {words: [true, false]}
  options:
    nodes: members
    heartbeat: 1ms * heartbeat-interval
    election-timeout: 1ms * election-timeout..2ms * election-timeout
    snapshot-after: snapshot-count
    pre-vote: pre-vote
  not-simulated: {unsafe-no-fsync: "false", quota-backend-bytes: "0", initial-election-tick-advance: "true", force-new-cluster: "false", config-file: ""}
  voids:
    election-timeout:
      when: ".+"
      if: [{50000 < election-timeout: {true: true}}, election-timeout < 5 * heartbeat-interval]
      why: "etcd starts only with an election-timeout from five heartbeat intervals to 50000; correct it"
    heartbeat-interval: {when: ".+", if: election-timeout < 5 * heartbeat-interval, why: "etcd does not start with an election-timeout below five heartbeat intervals; lower heartbeat-interval"}
    unsafe-no-fsync: {when: "true|t|1", why: "a power loss can lose acknowledged writes; remove the setting"}
    force-new-cluster: {when: "true|t|1", why: "a member that restarts forms a separate cluster; remove the setting"}
    config-file: {when: ".+", why: "Orrery does not read that file; specify it with --config, and remove this line from a copy"}

consul-1.20:
  names: consul
  sections: '(consul\.)?(server\.)?(config\.)?'
  variables: CONSUL_
  keys:
    members: {min: 0, also: [bootstrap_expect, bootstrap-expect, bootstrapExpect, replicaCount, replicas, Replicas]}
    raft_multiplier: {max: 10, also: [performance.raft_multiplier, raftMultiplier]}
    raft_snapshot_threshold: {means: {0: 16384}}
    raft_trailing_logs: {means: {0: 10240}}
    raft_prevote_disabled: {words: [true, false]}
  options:
    nodes: members
    heartbeat: 100ms * raft_multiplier
    election-timeout: 1s * raft_multiplier..3s * raft_multiplier
    lease: 500ms * raft_multiplier
    snapshot-after: raft_snapshot_threshold
    snapshot-keep: raft_trailing_logs
    pre-vote: {raft_prevote_disabled: {true: false, false: true}}
  not-simulated:
    {performance.rpc_hold_timeout: 7s, performance.leave_drain_time: 5s, leave_on_terminate: "false", autopilot.cleanup_dead_servers: "true", read_replica: "false", non_voting_server: "false"}
  voids:
    read_replica: {when: "true", why: "this server does not vote, but every simulated server does; specify the file of a voting server"}
    non_voting_server: {when: "true", why: "this server does not vote, but every simulated server does; specify the file of a voting server"}

zookeeper-3.9:
  names: zookeeper|zk|zoo
  sections: '((cp-)?zookeeper\.)?(config\.|conf\.)?'
  variables: ZOO_CFG_|ZOO_|ZOOKEEPER_|ZK_
  keys:
    members: {also: [replicaCount, replicas]}
    tickTime: {default: 3000, also: [tick_time]}
    syncLimit: {default: 5, also: [sync_limit]}
    snapCount: {floor: 2}
  options:
    nodes: members
    heartbeat: {syncLimit: {"*": 0.5ms * tickTime}}   # with syncLimit alone, the default tickTime replaces the profile's sample value
    election-timeout: 1ms * tickTime * syncLimit..1.1ms * tickTime * syncLimit
    snapshot-after: snapCount
  not-simulated: {initLimit: "10", forceSync: "true", peerType: participant, observers: "", group: "", weight: "1", leaderServes: "true", dynamicConfigFile: ""}
  voids:
    forceSync: {when: "false", why: "a power loss can lose acknowledged writes; remove the setting"}
    group: {when: ".+", why: "hierarchical quorums survive other failures than majorities; test them on the real servers"}
    weight: {when: "(?!1$).+", why: "every simulated server has one vote; test weights on the real servers"}
    dynamicConfigFile: {when: ".+", why: "Orrery does not read that file; specify it with --config, and remove this line from a copy"}

cassandra-4.1:
  names: cassandra
  sections: '(cassandra\.)?(cluster\.|config\.)?(cassandraYaml\.|cassandra-yaml\.)?|datastax-java-driver\.'
  variables: CASSANDRA_CFG_YAML_|CASSANDRA_
  keys:
    members: {also: [replicaCount, cluster_size]}
    num_tokens: {max: 1536, also: [numTokens]}
    partitioner: {words: [org.apache.cassandra.dht.Murmur3Partitioner, org.apache.cassandra.dht.RandomPartitioner, Murmur3Partitioner, RandomPartitioner]}
    hinted_handoff_enabled: {words: [true, false]}
    auto_bootstrap: {words: [true, false]}
    max_hint_window: {duration: true, min: 0}
    max_hint_window_in_ms: {min: 0}
    write_request_timeout: {duration: true}
    write_request_timeout_in_ms: {}
    commitlog_sync: {words: [periodic, batch, group]}
    consistency: {words: [one, local_one, two, three, quorum, local_quorum, each_quorum, all], also: [basic.request.consistency]}
    advanced.timestamp-generator.class: {words: [ServerSideTimestampGenerator, AtomicTimestampGenerator, ThreadLocalTimestampGenerator]}
  options:
    nodes: members
    vnodes: [num_tokens, {partitioner: {"*": 1}}]   # only a complete cassandra.yaml has a partitioner, and 16 is only the sample's value
    hints: [{max_hint_window: {0: false}}, {max_hint_window_in_ms: {0: false}}, hinted_handoff_enabled]
    bootstrap: auto_bootstrap
    hint-window: [{max_hint_window: {0: [], "*": 1ns * max_hint_window}}, {max_hint_window_in_ms: {0: [], "*": 1ms * max_hint_window_in_ms}}]
    replica-timeout: [1ns * write_request_timeout, 1ms * write_request_timeout_in_ms]
    read-quorum: {consistency: {one: 1, local_one: 1, three: 3, all: 3, "*": 2}}
    write-quorum: {consistency: {one: 1, local_one: 1, three: 3, all: 3, "*": 2}}
    conflicts: {advanced.timestamp-generator.class: {ServerSideTimestampGenerator: server-clock, "*": client-clock}}
    durable: {commitlog_sync: {periodic: false, "*": true}}
  not-simulated:
    commitlog_sync_period: 10000ms|10s
    commitlog_sync_period_in_ms: "10000"
    read_request_timeout: 5000ms|5s
    read_request_timeout_in_ms: "5000"
    phi_convict_threshold: "8"
    disk_failure_policy: stop
    commit_failure_policy: stop
    allocate_tokens_for_local_replication_factor: ""
    hinted_handoff_disabled_datacenters: ""
  voids:
    hinted_handoff_disabled_datacenters: {when: '(?!""$).+', why: "every simulated server gets hints; use hinted_handoff_enabled: false to test without them"}
    read_request_timeout: {when: "(?!(5s|5000ms)$).+", why: "simulated reads have the timeout of writes; use 5s, or test the real servers"}
    read_request_timeout_in_ms: {when: "(?!5000$).+", why: "simulated reads have the timeout of writes; use 5000, or test the real servers"}
    commitlog_sync: {when: group, why: "real writes wait for commitlog_sync_group_window, but simulated writes do not; use batch, or test the real servers"}
    commitlog_sync_period:
      - when: "(?!(10s|10000ms)$).+"
        if: [{commitlog_sync: {periodic: true, "*": false}}, true]
        why: "a simulated server syncs every 10 s, so a power loss loses other writes; use 10s, or replace it with commitlog_sync: batch"
      - {when: "0*[1-9].*", if: {commitlog_sync: {batch: true, group: true}}, why: "Cassandra starts with this setting only if commitlog_sync is periodic; remove it"}
    commitlog_sync_period_in_ms:
      - when: "(?!(10000)$).+"
        if: [{commitlog_sync: {periodic: true, "*": false}}, true]
        why: "a simulated server syncs every 10 s, so a power loss loses other writes; use 10000, or replace it with commitlog_sync: batch"
      - {when: "0*[1-9].*", if: {commitlog_sync: {batch: true, group: true}}, why: "Cassandra starts with this setting only if commitlog_sync is periodic; remove it"}

postgres-patroni:
  names: patroni|spilo|postgres|postgresql|timescaledb
  sections: '(patroni\.)?(bootstrap\.dcs\.|dynamicConfiguration\.)?'
  variables: PATRONI_
  keys:
    members: {also: [replicaCount, numberOfInstances]}
    ttl: {default: 30, floor: 20}
    loop_wait: {default: 10, floor: 1}
    retry_timeout: {default: 10, floor: 3}
    maximum_lag_on_failover: {means: {0: 1}}   # Patroni allows no lag at 0, but promotion-lag 0 is unlimited
    synchronous_mode: {words: [true, false, quorum]}
    synchronous_mode_strict: {words: [true, false]}
    synchronous_commit: {default: true, words: [true, false, local, remote_write, remote_apply], also: [postgresql.parameters.synchronous_commit]}
  options:
    nodes: members
    failover-after: 1s * ttl
    renew-every: 1s * loop_wait
    renew-timeout: 1s * retry_timeout
    promotion-lag: maximum_lag_on_failover
    confirm: {synchronous_commit: {local: alone, false: alone, "*": {synchronous_mode: {true: standby, quorum: one, false: alone}}}}
    durable: {synchronous_commit: {false: false, "*": true}}
    save-every: {synchronous_commit: {false: 600ms}}   # a commit is synced within three times wal_writer_delay
    min-replicas: {synchronous_commit: {local: [], false: [], "*": {synchronous_mode: {false: [], "*": {synchronous_mode_strict: {true: 1, false: 0}}}}}}
  warnings:
    - ttl < loop_wait + 2 * retry_timeout: {true: "loop_wait + 2 * retry_timeout exceeds ttl, so Patroni and the simulation lower loop_wait, and then retry_timeout; raise ttl to keep them"}
    - synchronous_mode:
        false: []
        "*":
          synchronous_commit:
            local: "with synchronous_commit local, no commit waits for a replica despite synchronous_mode; set synchronous_commit to on"
            false: "with synchronous_commit off, no commit waits for a replica despite synchronous_mode; set synchronous_commit to on"
  not-simulated:
    failsafe_mode: "false"
    synchronous_node_count: "1"
    primary_start_timeout: "300"
    master_start_timeout: "300"
    pause: "false"
    check_timeline: "false"
    standby_cluster.host: ""
    standby_cluster.restore_command: ""
    watchdog.mode: automatic|false
    tags.nofailover: "false"
    tags.nosync: "false"
    tags.sync_priority: "1"
    tags.nostream: "false"
    tags.failover_priority: "1"
    postgresql.parameters.fsync: "true"
    postgresql.parameters.wal_writer_delay: 200|200ms
    postgresql.parameters.synchronous_standby_names: ""
    postgresql.recovery_conf.recovery_min_apply_delay: "0"
  voids:
    pause: {when: "true", why: "a paused cluster never fails over; run patronictl resume"}
    failsafe_mode: {when: "true", why: "the real primary keeps serving while the lock service is down, but the simulated primary does not; test it on the real servers"}
    tags.nofailover: {when: "true", why: "this server is never promoted, but every simulated replica can be; remove the tag, or assess only the other servers"}
    tags.failover_priority: {when: "0|-[0-9]+", why: "this server is never promoted, but every simulated replica can be; raise the priority, or assess only the other servers"}
    tags.nosync: {when: "true", if: {synchronous_mode: {true: true, quorum: true}}, why: "this server is never a synchronous standby, but every simulated replica can be; remove the tag, or assess only the other servers"}
    tags.sync_priority: {when: "0|-[0-9]+", if: {synchronous_mode: {true: true, quorum: true}}, why: "this server is never a synchronous standby, but every simulated replica can be; raise the priority, or assess only the other servers"}
    tags.nostream: {when: "true", why: "this server replays only archived logs, but every simulated replica streams; remove the tag, or assess only the other servers"}
    postgresql.recovery_conf.recovery_min_apply_delay: {when: "0*[1-9].*", why: "no simulated replica is delayed; assess only the other servers"}
    synchronous_node_count: {when: "(?!1$).+", if: {synchronous_mode: {true: true, quorum: true}}, why: "a simulated commit waits for only one standby; set it to 1, or test the real servers"}
    synchronous_commit: {when: remote_write, if: {synchronous_mode: {true: true, quorum: true}}, why: "a real standby acknowledges a commit before it syncs, but a simulated standby syncs first; set synchronous_commit to on"}
    postgresql.parameters.synchronous_standby_names:
      when: '(?!""$).+'
      if: [{synchronous_mode: {true: false, quorum: false}}, true]
      why: "real commits wait for these standbys, but simulated commits do not; use synchronous_mode instead"
    standby_cluster.host: {when: '(?!""$).+', why: "a standby cluster accepts no writes; specify the files of the primary cluster"}
    standby_cluster.restore_command: {when: '(?!""$).+', why: "a standby cluster accepts no writes; specify the files of the primary cluster"}
    postgresql.parameters.wal_writer_delay:
      when: "(?!(200|200ms)$).+"
      if: {synchronous_commit: {false: true}}
      why: "a power loss can lose three times this delay, but the simulation assumes 200ms; use 200ms, or set synchronous_commit to on"
    postgresql.parameters.fsync: {when: "false|0", why: "a power loss can corrupt the database; set fsync to on"}

redis-sentinel:
  names: redis|sentinel|valkey
  sections: '(redis(-ha)?\.)?(redis\.|sentinel\.|master\.|replica\.|slave\.)?(config\.)?'
  variables: REDIS_SENTINEL_|SENTINEL_|REDIS_
  keys:
    sentinels: {max: 99, also: [sentinel.replicas, sentinel.replicaCount]}
    members: {also: [replicas]}
    replicaCount: {}
    slaveCount: {also: [cluster.slaveCount]}
    sentinel.enabled: {words: [true, false]}
    quorum: {max: 99}
    down-after-milliseconds: {also: [downAfterMilliseconds, DOWN_AFTER]}
    min-replicas-to-write: {min: 0, max: 99, also: [min-slaves-to-write]}
    min-replicas-max-lag: {min: 0, default: 10, also: [min-slaves-max-lag]}
    appendonly: {default: false, words: [true, false], also: [AOF_ENABLED]}
    appendfsync: {default: everysec, words: [always, everysec, false]}
    save: {duration: true, min: 0}
  options:
    nodes: [{sentinel.enabled: {false: replicaCount + 1}}, slaveCount + 1, replicaCount, members]   # without Sentinel, the chart counts only the replicas
    monitors: [sentinels, {sentinel.enabled: {true: [slaveCount + 1, replicaCount]}}]   # the chart runs a Sentinel in each pod
    quorum: quorum
    failover-after: 1ms * down-after-milliseconds
    min-replicas: {min-replicas-max-lag: {0: 0, "*": min-replicas-to-write}}
    max-lag: {min-replicas-max-lag: {0: [], "*": 1s * min-replicas-max-lag}}
    storage: {appendonly: {true: log, false: [{save: {0: none, "*": snapshot}}, snapshot]}}
    durable: {appendonly: {false: false, true: {appendfsync: {always: true, "*": false}}}}
    save-every: {appendonly: {false: 1ns * save, true: {appendfsync: {everysec: 1s, false: 30s}}}}
  warnings:
    - sentinels < quorum: {true: "there are fewer Sentinels than the quorum, so they never fail over; add Sentinels, or lower the quorum"}
  not-simulated:
    failover-timeout: "180000"
    failoverTimeout: "180000"
    replica-priority: "100"
    slave-priority: "100"
    master-reboot-down-after-period: "0"
    no-appendfsync-on-rewrite: "false"
    stop-writes-on-bgsave-error: "true"
    cluster-enabled: "false"
    include: ""
  voids:
    sentinel.enabled: {when: "false", why: "without Sentinel the real cluster never fails over, but the simulated cluster does; enable Sentinel"}
    slaveCount: {when: ".+", if: sentinel.enabled, why: "it includes the primary in some versions of the chart; in a copy, replace it with replicaCount and the number of pods"}
    no-appendfsync-on-rewrite: {when: "true", if: appendonly, why: "during a rewrite or a snapshot, a power loss can lose 30 s of writes; set it to no"}
    cluster-enabled: {when: "true", why: "Redis Cluster fails over without Sentinel, by other rules; test it on the real servers"}
    include: {when: ".+", why: "Orrery does not read that file; specify it with --config, and remove this line from a copy"}
    replica-priority: {when: "(?!100$).+", why: "Sentinel prefers a lower priority to newer data and never promotes priority 0, but simulated replicas are equal; use 100, or test the real servers"}
    slave-priority: {when: "(?!100$).+", why: "Sentinel prefers a lower priority to newer data and never promotes priority 0, but simulated replicas are equal; use 100, or test the real servers"}

mongodb-7:
  names: mongo|mongod|mongodb
  sections: '(mongodb\.)?(\w*([cC]fg|[cC]onf|[cC]onfig)\.|replSetInitiate\.|replSetReconfig\.|replicaSetConfigurationSettings\.configuration\.)?(settings\.)?'
  variables: MONGODB_|MONGO_
  keys:
    members: {also: [replicaCount, replicas]}
    electionTimeoutMillis: {}
    w: {default: majority, words: [majority, 2, 1, 0], also: [defaultWriteConcern.w, writeConcern.w]}
    j: {words: [true, false], also: [defaultWriteConcern.j, writeConcern.j]}
    writeConcernMajorityJournalDefault: {default: true, words: [true, false]}
  options:
    nodes: members
    confirm: {w: {majority: majority, 2: one, "*": alone}}
    durable: [{j: {true: true}}, {w: {majority: writeConcernMajorityJournalDefault, "*": false}}]   # j: false does not weaken a majority
    save-every:   # storage.journal.commitIntervalMs, for writes that do not wait for the journal
      - {j: {true: 0s}}
      - {w: {majority: {writeConcernMajorityJournalDefault: {false: 100ms}}, "*": 100ms}}
    heartbeat: {electionTimeoutMillis < 10000: {true: 0.2ms * electionTimeoutMillis, false: 2s}}   # a simulated replica needs four heartbeats within the timeout
    failover-after: 1ms * electionTimeoutMillis..1.15ms * electionTimeoutMillis
    renew-timeout: 1ms * electionTimeoutMillis
  not-simulated:
    members.arbiterOnly: "false"
    members.priority: '1(\.0)?'
    members.votes: "1"
    members.secondaryDelaySecs: "0"
    members.slaveDelay: "0"
    readPreference: primary
    heartbeatIntervalMillis: "2000"
    catchUpTimeoutMillis: "-1"
    chainingAllowed: "true"
    storage.journal.commitIntervalMs: "100"
    getLastErrorDefaults.w: "1"
    getLastErrorDefaults.wtimeout: "0"
  voids:
    members.arbiterOnly: {when: "true", why: "an arbiter holds no data, but every simulated member does, and with an arbiter the default write concern is usually 1; replace the arbiter with a secondary"}
    members.priority: {when: '(?!1(\.0)?$).+', why: "priority 0 prevents an election, and a higher priority deposes the primary, but simulated members are equal; use 1, or test the real servers"}
    members.votes: {when: "0", why: "a member without a vote does not count towards a majority; assess only the voting members"}
    members.secondaryDelaySecs: {when: "(?!0$).+", why: "no simulated member is delayed; assess only the other members"}
    members.slaveDelay: {when: "(?!0$).+", why: "no simulated member is delayed; assess only the other members"}
    readPreference: {when: "(?!primary$).+", why: "real reads can be stale, but simulated reads go to the primary; use primary"}
    storage.journal.commitIntervalMs:
      when: "(?!100$).+"
      if: [{j: {true: false}}, {w: {majority: {writeConcernMajorityJournalDefault: {false: true}}, "*": true}}]
      why: "a power loss loses the writes of this interval, but the simulation assumes 100 ms; use 100, or j: true"
    w:
      - {when: "0", why: "the simulation uses w: 1, which loses fewer writes than w: 0; use w: majority"}
      - {when: "2", if: members < 2, why: "with one member, MongoDB returns an error for every write; add members, or use w: majority"}
    getLastErrorDefaults.w: {when: "(?!1$).+", why: "MongoDB rejects this replica set configuration; use setDefaultRWConcern instead"}
    getLastErrorDefaults.wtimeout: {when: "(?!0$).+", why: "MongoDB rejects this replica set configuration; use setDefaultRWConcern instead"}

kafka-3.9:
  names: kafka
  sections: '((cp-)?kafka\.)?(controller\.|broker\.)?(config\.|configurationOverrides\.|overrideConfiguration\.|extraConfigYaml\.)?|spring\.kafka\.producer\.|producer\.'
  variables: KAFKA_CFG_|KAFKA_
  keys:
    members: {min: 0, also: [replicaCount, replicas]}
    broker.session.timeout.ms: {default: 9000, min: 2000}   # a simulated replica needs four heartbeats within the timeout
    broker.heartbeat.interval.ms: {default: 2000}
    min.insync.replicas: {max: 100}
    replica.lag.time.max.ms: {min: 500}   # Kafka requires at least replica.fetch.wait.max.ms
    unclean.leader.election.enable: {words: [true, false]}
    acks: {default: all, words: [all, -1, 1, 0], also: [request.required.acks, properties.acks]}
    controlled.shutdown.enable: {words: [true, false]}
    default.replication.factor: {max: 100, also: [defaultReplicationFactor]}
    log.flush.interval.messages: {means: {9223372036854775807: 0}, also: [logFlushIntervalMessages]}
  options:
    nodes: [{members < default.replication.factor: {true: members}}, default.replication.factor]   # without the factor, Topology uses Kafka's default
    durable: {log.flush.interval.messages: {1: true, "*": false}}
    failover-after: 1ms * broker.session.timeout.ms
    renew-every: 1ms * broker.heartbeat.interval.ms
    renew-timeout:   # leaves room for the heartbeat interval, which the model would otherwise shorten as Patroni does
      broker.session.timeout.ms < 3 * broker.heartbeat.interval.ms:
        true: {broker.heartbeat.interval.ms < broker.session.timeout.ms: {true: 0.5ms * broker.session.timeout.ms - 0.5ms * broker.heartbeat.interval.ms}}
    min-replicas: {acks: {0: [], 1: [], "*": min.insync.replicas - 1}}   # the model lowers it to the number of replicas
    max-lag: 1ms * replica.lag.time.max.ms
    confirm: {acks: {0: alone, 1: alone, "*": in-sync}}
    promote: {unclean.leader.election.enable: {true: any, false: latest}}
    hand-over: {controlled.shutdown.enable: {true: stop, false: never}}
  not-simulated:
    process.roles: broker|controller
    controller.quorum.voters: ""
    zookeeper.connect: ""
    zookeeper.session.timeout.ms: ""
    log.flush.interval.ms: ""
  voids:
    broker.session.timeout.ms: {when: ".+", if: broker.session.timeout.ms < broker.heartbeat.interval.ms + 1, why: "the broker's session expires between heartbeats; raise it above broker.heartbeat.interval.ms"}
    broker.heartbeat.interval.ms: {when: ".+", if: broker.session.timeout.ms < broker.heartbeat.interval.ms + 1, why: "the broker's session expires between heartbeats; lower it below broker.session.timeout.ms"}
    default.replication.factor: {when: ".+", if: members < default.replication.factor, why: "there are fewer brokers, so Kafka cannot create such a topic; add brokers, or lower the factor"}
    zookeeper.connect: {when: '(?!""$).+', why: "with ZooKeeper, a failover waits for zookeeper.session.timeout.ms, but the model is KRaft; use KRaft, or test the real servers"}
    acks: {when: "0", why: "the simulation uses acks=1, which loses fewer writes than acks=0; use acks=all"}
    log.flush.interval.messages: {when: ".+", if: 1 < log.flush.interval.messages, why: "a simulated broker flushes after every message or only in the background; set it to 1, or remove it"}

package dev.orrery.scenarios.config;

import static dev.orrery.scenarios.config.Configs.MONGODB;
import static dev.orrery.scenarios.config.Configs.PATRONI;
import static dev.orrery.scenarios.config.Configs.REDIS;
import static dev.orrery.scenarios.config.Configs.values;
import static dev.orrery.scenarios.config.Configs.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scenario options that follow from each product's settings. */
final class RulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            etcd-3.5         | heartbeat-interval: 200 # ms                     | heartbeat=200ms
            etcd-3.5         | initial-cluster: a=http://a,a=http://a2,b=http://b | nodes=2
            consul-1.20      | {"server":true,"bootstrap_expect":3}             | nodes=3
            consul-1.20      | raft_multiplier = 1                              | heartbeat=100ms election-timeout=1s..3s lease=500ms
            zookeeper-3.9    | syncLimit=2                                      | heartbeat=1.5s election-timeout=6s..6.6s
            zookeeper-3.9    | server.1=a:1:2~server.2=b:1:2~server.3=c:1:2~server.4=d:1:2~server.5=e:1:2 | nodes=5
            zookeeper-3.9    | server.1=a:1:2~server.2=b:1:2~server.3=c:1:2:observer | nodes=2
            zookeeper-3.9    | ZOO_SERVERS="server.1=a:1:2;2181 server.2=b:1:2;2181" | nodes=2
            cassandra-4.1    | write_request_timeout_in_ms: 5000                | replica-timeout=5s
            cassandra-4.1    | max_hint_window: 0s                              | hints=false
            cassandra-4.1    | max_hint_window: 1d                              | hint-window=24h
            cassandra-4.1    | max_hint_window_in_ms: 60000                     | hint-window=1m
            cassandra-4.1    | consistency = LOCAL_QUORUM                       | read-quorum=2 write-quorum=2
            cassandra-4.1    | datastax-java-driver {~basic.request { consistency = ALL }~} | read-quorum=3 write-quorum=3
            cassandra-4.1    | advanced.timestamp-generator.class = ServerSideTimestampGenerator | conflicts=server-clock
            postgres-patroni | ttl: 20~loop_wait: 10~retry_timeout: 5           | failover-after=20s renew-every=10s renew-timeout=5s
            postgres-patroni | ttl: 10                                          | failover-after=20s
            postgres-patroni | synchronous_mode: true                           | confirm=standby
            postgres-patroni | synchronous_mode: quorum                         | confirm=one
            postgres-patroni | synchronous_mode: on~synchronous_mode_strict: on | confirm=standby min-replicas=1
            postgres-patroni | synchronous_mode: off~synchronous_mode_strict: on | confirm=alone
            postgres-patroni | synchronous_commit = off                         | confirm=alone durable=false save-every=600ms
            postgres-patroni | maximum_lag_on_failover: 0                       | promotion-lag=1
            redis-sentinel   | down-after-milliseconds 5000                     | failover-after=5s
            redis-sentinel   | SENTINEL monitor m 192.0.2.1 6379 3              | quorum=3
            redis-sentinel   | sentinel known-sentinel m a 1 x~sentinel known-sentinel m b 1 y | monitors=3
            redis-sentinel   | min-slaves-to-write 1~min-slaves-max-lag 5       | min-replicas=1 max-lag=5s
            redis-sentinel   | min-replicas-to-write 1~min-replicas-max-lag 0   | min-replicas=0
            redis-sentinel   | appendonly yes                                   | storage=log durable=false save-every=1s
            redis-sentinel   | appendonly yes~appendfsync always                | storage=log durable=true
            redis-sentinel   | appendonly yes~appendfsync no                    | storage=log durable=false save-every=30s
            redis-sentinel   | appendonly yes~appendonly no                     | storage=snapshot durable=false
            redis-sentinel   | appendfsync always                               | ``
            redis-sentinel   | save 3600 1~save 300 100 60 10000                | storage=snapshot save-every=5m
            redis-sentinel   | save 60 1~save ""                                | storage=none save-every=0s
            mongodb-7        | w: majority                                      | confirm=majority durable=true
            mongodb-7        | {"defaultWriteConcern": {"w": 1, "j": true}}     | confirm=alone durable=true save-every=0s
            mongodb-7        | URI=mongodb://a/db?w=1&journal=true              | confirm=alone durable=true save-every=0s
            mongodb-7        | URI=mongodb://a/db?journal=true                  | durable=true save-every=0s
            mongodb-7        | URI=mongodb://a/db?w=majority&journal=false      | confirm=majority durable=true
            mongodb-7        | db.adminCommand({defaultWriteConcern: {j: true, w: 2}}) | confirm=one durable=true save-every=0s
            mongodb-7        | w: 1~writeConcernMajorityJournalDefault: true    | confirm=alone durable=false save-every=100ms
            mongodb-7        | writeConcernMajorityJournalDefault: false        | durable=false save-every=100ms
            mongodb-7        | "w" : 1,                                         | confirm=alone durable=false save-every=100ms
            mongodb-7        | URI=mongodb://a,b/db?replicaSet=r&w=1            | confirm=alone durable=false save-every=100ms
            mongodb-7        | electionTimeoutMillis: 5000                      | heartbeat=1s failover-after=5s..5.75s renew-timeout=5s
            zookeeper-3.9    | ZOO_SERVERS=server.1=a:1:2;2181 server.2=b:1:2;2181 server.3=c:1:2;2181 | nodes=3
            zookeeper-3.9    | ZOOKEEPER_SERVERS=a:1:2;b:1:2;c:1:2              | nodes=3
            zookeeper-3.9    | ZOO_CFG_EXTRA="maxClientCnxns=9 syncLimit=2"     | heartbeat=1.5s election-timeout=6s..6.6s
            etcd-3.5         | ETCD_INITIAL_CLUSTER=a=http://a,b=http://b etcd --snapshot-count 9 | nodes=2 snapshot-after=9
            redis-sentinel   | REDIS_EXTRA_FLAGS=--min-replicas-to-write 1      | min-replicas=1
            redis-sentinel   | replica: {replicaCount: 2}~sentinel: {enabled: true} | nodes=2 monitors=2
            redis-sentinel   | replica: {replicaCount: 2}~sentinel: {enabled: false} | nodes=3
            redis-sentinel   | cluster: {slaveCount: 3}                         | nodes=4
            redis-sentinel   | configmap: appendonly yes                        | storage=log durable=false save-every=1s
            redis-sentinel   | sentinel: {replicas: 5, customConfig: [down-after-milliseconds 900]}~redis: {replicas: 2} | nodes=2 monitors=5 failover-after=900ms
            mongodb-7        | rs.initiate({members: [{host: 'a'}, {host: 'b'}]})~db.adminCommand({defaultWriteConcern: {w: 1}}) | nodes=2 confirm=alone durable=false save-every=100ms
            mongodb-7        | rs.initiate({members: [{host: 'a'}, {host: 'b'}]})~// db.adminCommand({defaultWriteConcern: {w: 1}}) | nodes=2
            mongodb-7        | services: {app: {environment: {URL: 'mongodb://a/db?w=1'}}} | confirm=alone durable=false save-every=100ms
            mongodb-7        | replicaCount: 2~arbiter: {enabled: true}         | nodes=3
            mongodb-7        | replicaCount: 2~arbiter: {enabled: false}        | nodes=2
            mongodb-7        | replicaSet: {replicas: {secondary: 3, arbiter: 1}} | nodes=5
            kafka-3.9        | replicas: 3~default.replication.factor: 1        | nodes=1
            kafka-3.9        | replicas: 2~default.replication.factor: 3        | nodes=2
            kafka-3.9        | log.flush.interval.messages=1                    | durable=true nodes=1
            kafka-3.9        | acks=0                                           | confirm=alone
            kafka-3.9        | acks=1~min.insync.replicas=2~default.replication.factor=3 | nodes=3 confirm=alone
            kafka-3.9        | acks=all~min.insync.replicas=2~default.replication.factor=3 | nodes=3 min-replicas=1 confirm=in-sync
            kafka-3.9        | broker.id=1                                      | nodes=1
            kafka-3.9        | controlled.shutdown.enable=false                 | hand-over=never nodes=1
            consul-1.20      | bootstrap_expect = 1                             | nodes=1
            consul-1.20      | bootstrap_expect = 0                             | ``
            kafka-3.9        | acks=1                                           | confirm=alone
            kafka-3.9        | request.required.acks=1                          | confirm=alone
            kafka-3.9        | broker.heartbeat.interval.ms=1000                | renew-every=1s nodes=1
            kafka-3.9        | min.insync.replicas=2~replica.lag.time.max.ms=10000 | min-replicas=1 max-lag=10s nodes=1
            kafka-3.9        | broker.heartbeat.interval.ms=8000                | renew-every=8s renew-timeout=500ms nodes=1
            kafka-3.9        | broker.session.timeout.ms=4000                   | failover-after=4s renew-timeout=1s nodes=1
            kafka-3.9        | log.flush.interval.messages=9223372036854775807  | durable=false nodes=1
            cassandra-4.1    | partitioner: org.apache.cassandra.dht.Murmur3Partitioner | vnodes=1
            cassandra-4.1    | partitioner: Murmur3Partitioner~num_tokens: 16   | vnodes=16
            mongodb-7        | electionTimeoutMillis: 30000                     | heartbeat=2s failover-after=30s..34.5s renew-timeout=30s
            mongodb-7        | w: 1~j: false                                    | confirm=alone durable=false save-every=100ms
            mongodb-7        | w: majority~writeConcernMajorityJournalDefault: false | confirm=majority durable=false save-every=100ms
            """)
    void settingsBecomeOptions(String product, String lines, String options) {
        assertEquals(options, values(product, lines.replace('~', '\n')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd-3.5         | election-timeout: 5s            | a:1: election-timeout is ignored, because Orrery cannot use its value; write an integer
            etcd-3.5         | election_timeout: 5000          | a:1: election-timeout is ignored here
            etcd-3.5         | election-timeout: 5,000         | a:1: election-timeout is ignored, because
            consul-1.20      | raft_multiplier = 11            | a:1: raft_multiplier is ignored, because Orrery cannot use its value; write an integer from 1 to 10
            zookeeper-3.9    | tickTime=999999999~syncLimit=999999999 | a:1: the resulting duration is longer than a year
            postgres-patroni | ttl: 10~loop_wait: 2~retry_timeout: 3 | a:1: ttl is below the minimum, so the product and the simulation use 20
            postgres-patroni | ttl: 20                         | a:1: loop_wait + 2 * retry_timeout exceeds ttl
            postgres-patroni | scope: c~ttl: 60                | a:2: Patroni ignores ttl at the top level
            redis-sentinel   | save 60                         | a:1: save is ignored, because
            redis-sentinel   | services:~cache:~image: redis   | a:1: services is empty, so the servers are not counted
            """)
    void questionableSettingIsReportedWithItsLine(String product, String lines, String start) {
        String warnings = warnings(product, lines.replace('~', '\n'));
        assertTrue(warnings.startsWith(start), warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka-3.9      | acks=all
            kafka-3.9      | broker.id=1~default.replication.factor=3
            redis-sentinel | services:~  cache:~    image: redis~    scale: 2~  sentinel:~    image: redis
            """)
    void soundSettingsHaveNoWarning(String product, String lines) {
        assertEquals("", warnings(product, lines.replace('~', '\n')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            etcd-3.5         | ETCD_UNSAFE_NO_FSYNC=true                                  | unsafe-no-fsync
            etcd-3.5         | ETCD_UNSAFE_NO_FSYNC=${FAST:-true}                         | unsafe-no-fsync
            etcd-3.5         | ETCD_UNSAFE_NO_FSYNC=false                                 | ``
            zookeeper-3.9    | forceSync=no                                               | forceSync
            zookeeper-3.9    | forceSync=yes~initLimit=20                                 | ``
            postgres-patroni | pause: true                                                | pause
            mongodb-7        | {members: [{host: a}, {host: b, arbiterOnly: true}]}       | members.arbiterOnly
            mongodb-7        | {members: [{host: a}, {host: b, priority: 0}]}             | members.priority
            mongodb-7        | {members: [{host: a}, {host: b, priority: 0.5}]}           | members.priority
            mongodb-7        | {members: [{host: a}, {host: b, priority: 1}]}             | ``
            cassandra-4.1    | read_request_timeout: 200ms                                | read_request_timeout
            cassandra-4.1    | read_request_timeout: 5000ms                               | ``
            mongodb-7        | c = rs.conf();~c.members[2].votes = 0;                     | members.votes
            mongodb-7        | c = rs.conf();~c.members[2].votes = 1;                     | ``
            mongodb-7        | rs.add({host: "c", priority: 0})                           | members.priority
            mongodb-7        | rs.addArb("c")                                             | members.arbiterOnly
            mongodb-7        | replicaCount: 2~arbiter: {enabled: true}                   | members.arbiterOnly
            mongodb-7        | architecture: standalone~arbiter: {enabled: true}          | ``
            redis-sentinel   | sentinel: {enabled: false}                                 | sentinel.enabled=false
            redis-sentinel   | services: {a: {image: redis}, b: {image: redis}}           | Redis without Sentinel
            redis-sentinel   | services: {a: {image: redis, scale: 2}, sentinel: {image: redis}} | ``
            redis-sentinel   | appendonly yes                                             | ``
            kafka-3.9        | acks=0                                                     | acks=0
            etcd-3.5         | election-timeout: 300                                      | election-timeout=300
            etcd-3.5         | election-timeout: 500                                      | ``
            etcd-3.5         | election-timeout: 50001                                    | election-timeout=50001
            etcd-3.5         | heartbeat-interval: 201                                    | heartbeat-interval=201
            etcd-3.5         | election-timeout: 5s                                       | election-timeout
            etcd-3.5         | election_timeout: 5000                                     | election-timeout
            etcd-3.5         | election-timout: 5000                                      | election-timeout
            consul-1.20      | raft_multiplier = 0                                        | raft_multiplier
            cassandra-4.1    | commitlog_sync_period: 60s                                 | commitlog_sync_period
            cassandra-4.1    | commitlog_sync_period: 60s~commitlog_sync: batch           | commitlog_sync_period
            cassandra-4.1    | commitlog_sync_period: 10000ms                             | ``
            cassandra-4.1    | hinted_handoff_disabled_datacenters: [dc1]                 | hinted_handoff_disabled_datacenters
            postgres-patroni | postgresql: {parameters: {wal_writer_delay: 10s, synchronous_commit: off}} | postgresql.parameters.wal_writer_delay
            postgres-patroni | postgresql: {parameters: {wal_writer_delay: 10s}}          | ``
            mongodb-7        | w: 1~storage: {journal: {commitIntervalMs: 500}}           | storage.journal.commitIntervalMs
            mongodb-7        | storage: {journal: {commitIntervalMs: 500}}                | ``
            etcd-3.5         | services: {a: {image: etcd}}                               | system.nodes
            consul-1.20      | read_replica = true                                        | read_replica
            postgres-patroni | synchronous_mode: on~synchronous_node_count: 2             | synchronous_node_count
            postgres-patroni | synchronous_mode: on~synchronous_node_count: 1             | ``
            postgres-patroni | synchronous_node_count: 2                                  | ``
            postgres-patroni | synchronous_mode: on~synchronous_commit: remote_write      | synchronous_commit=remote_write
            postgres-patroni | synchronous_commit: remote_write                           | ``
            postgres-patroni | synchronous_mode: on~tags: {nosync: true}                  | tags.nosync
            postgres-patroni | tags: {nosync: true}                                       | ``
            postgres-patroni | postgresql: {parameters: {synchronous_standby_names: b}}   | postgresql.parameters.synchronous_standby_names
            postgres-patroni | postgresql: {parameters: {synchronous_standby_names: ''}}  | ``
            postgres-patroni | synchronous_mode: on~postgresql: {parameters: {synchronous_standby_names: b}} | ``
            postgres-patroni | standby_cluster: {host: a}                                 | standby_cluster.host
            redis-sentinel   | appendonly yes~no-appendfsync-on-rewrite yes               | no-appendfsync-on-rewrite
            redis-sentinel   | no-appendfsync-on-rewrite yes                              | ``
            mongodb-7        | URI=mongodb://a/db?readPreference=nearest                  | readPreference
            mongodb-7        | db.adminCommand({defaultWriteConcern: {w: 1, j: true}})~URI=mongodb://a/db?w=1 | j
            mongodb-7        | db.adminCommand({defaultWriteConcern: {w: 1, j: true}})~URI=mongodb://a/db | ``
            mongodb-7        | db.adminCommand({defaultWriteConcern: {w: 'majority', j: true}})~URI=mongodb://a/db?w=majority | ``
            mongodb-7        | A=mongodb://a/db?w=1~B=mongodb://a/db?w=majority           | w
            mongodb-7        | A=mongodb://a/db?w=1~B=mongodb://a/db?w=1                  | ``
            mongodb-7        | URI=mongodb://a/db?readPreference=primary                  | ``
            kafka-3.9        | replicas: 2~default.replication.factor: 3                  | default.replication.factor=3
            kafka-3.9        | replicas: 3~default.replication.factor: 3                  | ``
            kafka-3.9        | broker.heartbeat.interval.ms=9000                          | broker.heartbeat.interval.ms=9000
            kafka-3.9        | zookeeper.connect=a:2181                                   | zookeeper.connect
            kafka-3.9        | services: {a: {image: kafka}}                              | ``
            kafka-3.9        | acks=0~acks=all                                            | ``
            kafka-3.9        | process.roles=broker,controller~controller.quorum.voters=1@a,2@b,3@c | a broker that is also a controller
            kafka-3.9        | process.roles=broker~controller.quorum.voters=1@a,2@b,3@c            | ``
            kafka-3.9        | process.roles=broker~controller.quorum.voters=1@a          | ``
            kafka-3.9        | log.flush.interval.messages=10                             | log.flush.interval.messages=10
            kafka-3.9        | log.flush.interval.messages=0                              | log.flush.interval.messages
            kafka-3.9        | log.flush.interval.messages=1                              | ``
            kafka-3.9        | log.flush.interval.messages=9223372036854775807            | ``
            kafka-3.9        | replica.lag.time.max.ms=499                                | replica.lag.time.max.ms
            etcd-3.5         | ETCD_UNSAFE_NO_FSYNC=1                                     | unsafe-no-fsync
            etcd-3.5         | etcd --force-new-cluster=1                                 | force-new-cluster
            cassandra-4.1    | commitlog_sync: batch                                      | ``
            cassandra-4.1    | commitlog_sync: batch~commitlog_sync_period: 0ms           | ``
            cassandra-4.1    | commitlog_sync: batch~commitlog_sync_period_in_ms: 10000   | commitlog_sync_period_in_ms
            cassandra-4.1    | commitlog_sync: periodic~commitlog_sync_period: 10000ms    | ``
            cassandra-4.1    | commitlog_sync: group                                      | commitlog_sync=group
            cassandra-4.1    | num_tokens: 1537                                           | num_tokens
            cassandra-4.1    | partitioner: org.apache.cassandra.dht.ByteOrderedPartitioner | partitioner
            postgres-patroni | fsync = off                                                | postgresql.parameters.fsync
            postgres-patroni | services: {a: {image: postgres, scale: 2, command: postgres -c fsync=off}} | postgresql.parameters.fsync
            postgres-patroni | kind: ConfigMap~data: {postgresql.conf: fsync = off}       | postgresql.parameters.fsync
            postgres-patroni | postgres -c fsync=0                                        | postgresql.parameters.fsync
            postgres-patroni | fsync = on~synchronous_standby_names = ''                  | ``
            postgres-patroni | synchronous_standby_names = 'b'                            | postgresql.parameters.synchronous_standby_names
            postgres-patroni | synchronous_commit = off~wal_writer_delay = 10s            | postgresql.parameters.wal_writer_delay
            postgres-patroni | postgresql: {parameters_primary: {fsync: off}}             | postgresql.parameters.fsync
            postgres-patroni | standby_cluster: {restore_command: fetch}                  | standby_cluster.restore_command
            postgres-patroni | synchronous_mode: on~tags: {sync_priority: 0}              | tags.sync_priority
            postgres-patroni | tags: {nostream: true}                                     | tags.nostream
            postgres-patroni | postgresql: {recovery_conf: {recovery_min_apply_delay: 1h}} | postgresql.recovery_conf.recovery_min_apply_delay
            redis-sentinel   | cluster: {slaveCount: 2}~sentinel: {enabled: true}         | slaveCount=2
            redis-sentinel   | replica: {replicaCount: 3}                                 | Redis without Sentinel
            redis-sentinel   | replica: {replicaCount: 3}~sentinel: {enabled: true}       | ``
            redis-sentinel   | replica-priority 10                                        | replica-priority
            redis-sentinel   | replica-priority 100                                       | ``
            redis-sentinel   | sentinel monitor a h 1 2~sentinel monitor b h 2 2          | primaries
            mongodb-7        | writeConcernMajorityJournalDefault: false~storage: {journal: {commitIntervalMs: 500}} | storage.journal.commitIntervalMs
            mongodb-7        | w: 0                                                       | w=0
            mongodb-7        | w: 2~replicaCount: 1                                       | w=2
            mongodb-7        | w: 2~replicaCount: 3                                       | ``
            mongodb-7        | settings: {getLastErrorDefaults: {w: majority}}            | getLastErrorDefaults.w
            mongodb-7        | settings: {getLastErrorDefaults: {w: 1, wtimeout: 5000}}   | getLastErrorDefaults.wtimeout
            mongodb-7        | {"settings": {"getLastErrorDefaults": {"w": 1, "wtimeout": 0}}} | ``
            mongodb-7        | {"settings": {"getLastErrorDefaults": {"w": {"$numberInt": "1"}}}} | ``
            """)
    void onlyDecisiveSettingsVoidTheResult(String product, String lines, String voids) {
        assertEquals(
                voids,
                String.join(
                        ", ",
                        Configs.read(product, lines.replace('~', '\n')).voids().keySet()));
    }

    @Test
    void sentinelsMayBeInAnotherFile() {
        assertTrue(Configs.read(REDIS, "services: {a: {image: redis, scale: 2}}", "sentinel monitor m a 6379 2")
                .voids()
                .isEmpty());
    }

    @Test
    void localCommitsDoNotWaitForTheSynchronousStandby() {
        String file = """
                bootstrap:
                  dcs:
                    synchronous_mode: true
                    postgresql:
                      parameters:
                        synchronous_commit: local
                """;
        assertEquals("confirm=alone durable=true", values(PATRONI, file));
        assertTrue(warnings(PATRONI, file).startsWith("a:3: with synchronous_commit local, no commit waits"));
    }

    @Test
    void obsoleteWriteConcernOfAReplicaSetIsNotTaken() {
        assertEquals("nodes=2 heartbeat=2s failover-after=10s..11.5s renew-timeout=10s", values(MONGODB, """
                {"_id": "r", "members": [{"host": "a:1", "votes": 1}, {"host": "b:1"}, {"host": "c:1", "votes": 0}],
                 "settings": {"electionTimeoutMillis": 10000, "getLastErrorDefaults": {"w": 1, "wtimeout": 0}}}
                """));
    }

    @Test
    void firstPrimaryOfASentinelIsTaken() {
        String file = """
                sentinel monitor orders 192.0.2.1 6379 2
                sentinel down-after-milliseconds orders 5000
                sentinel monitor cache 192.0.2.9 6379 3
                sentinel down-after-milliseconds cache 60000
                """;
        assertEquals("quorum=2 failover-after=5s", values(REDIS, file));
        assertTrue(warnings(REDIS, file).startsWith("a:3: monitor is for another primary than the first in the file"));
    }
}

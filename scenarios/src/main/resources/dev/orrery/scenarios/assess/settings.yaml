# Settings that `orrery assess` tries for each product, in the product's own configuration syntax. configurations.yaml maps them to options.
# List only values that the product accepts. For example, Patroni rejects a ttl below 20, and requires loop_wait + 2 * retry_timeout <= ttl.

etcd-3.5: ["election-timeout: 500, heartbeat-interval: 50"]
consul-1.20: ["raft_multiplier = 1"]
zookeeper-3.9: ["tickTime=1000, syncLimit=2"]
cassandra-4.1: ["consistency = LOCAL_QUORUM", "commitlog_sync: batch", "advanced.timestamp-generator.class = ServerSideTimestampGenerator"]
postgres-patroni: ["ttl: 20, loop_wait: 10, retry_timeout: 5", "synchronous_mode: true"]
redis-sentinel: ["down-after-milliseconds 5000", "min-replicas-to-write 1", "appendonly yes, appendfsync always"]
mongodb-7: ["electionTimeoutMillis: 5000", "w: majority"]
kafka-3.9: ["broker.session.timeout.ms=4000, broker.heartbeat.interval.ms=1000", "acks=all"]

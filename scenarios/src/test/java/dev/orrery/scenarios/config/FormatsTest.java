package dev.orrery.scenarios.config;

import static dev.orrery.scenarios.config.Configs.ETCD;
import static dev.orrery.scenarios.config.Configs.KAFKA;
import static dev.orrery.scenarios.config.Configs.MONGODB;
import static dev.orrery.scenarios.config.Configs.REDIS;
import static dev.orrery.scenarios.config.Configs.ZOOKEEPER;
import static dev.orrery.scenarios.config.Configs.read;
import static dev.orrery.scenarios.config.Configs.values;
import static dev.orrery.scenarios.config.Configs.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.invocation.UsageException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The formats in which settings are deployed. */
final class FormatsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFelection-timeout:\t'5000'\r\n# election-timeout: 1\r\n",
                "{\n\t\"election-timeout\": 5000\n}",
                "etcd --name n1 \\\n  --election-timeout 5000 # --election-timeout 1",
                "[Service]\nExecStart=/bin/etcd \\\n# a comment\n  --election-timeout=5000",
                "[Service]\nEnvironment=\"ETCD_NAME=n1\" \"ETCD_ELECTION_TIMEOUT=5000\"",
                "export ETCD_ELECTION_TIMEOUT=\"5000\"",
                "ETCD_OPTS=\"--name n1 --election-timeout=5000\"",
                "docker run -e ETCD_ELECTION_TIMEOUT=5000 etcd",
                "ETCD_ELECTION_TIMEOUT=${TIMEOUT:-5000}",
                "TIMEOUT=5000\nETCD_ELECTION_TIMEOUT=$TIMEOUT",
                "kind: Service\n---\nkind: ConfigMap\ndata:\n  etcd.conf.yml: |\n    election-timeout: 5000\n",
                "kind: ConfigMap\ndata: {ETCD_ELECTION_TIMEOUT: '5000'}",
                "{\"kind\": \"List\", \"items\": [{\"kind\": \"ConfigMap\", \"data\": {\"e.yml\": \"name: a\\nelection-timeout: 5000\"}}]}",
                "kind: Pod\nspec: {containers: [{name: etcd, command: [etcd, --election-timeout, '5000']}]}",
                "kind: Pod\nspec: {containers: [{name: etcd, args: ['--election-timeout=$(T)'], env: [{name: T, value: '5000'}]}]}",
                "kind: Pod\nspec: {containers: [{name: etcd, command: [sh, -ec, 'exec etcd --election-timeout 5000']}]}",
                "kind: Pod\nspec: {containers: [{name: etcd, env: [{name: ETCD_ELECTION_TIMEOUT, valueFrom: {configMapKeyRef: {name: m, key: t}}}]}]}\n---\nkind: ConfigMap\nmetadata: {name: m}\ndata: {t: '5000'}",
                "kind: ClusterConfiguration\netcd: {local: {extraArgs: [{name: election-timeout, value: '5000'}]}}",
                "x-env: &env {ETCD_ELECTION_TIMEOUT: 5000}\nservices: {a: {environment: {<<: *env}}}",
                "services: {a: {environment: [ETCD_ELECTION_TIMEOUT=5000]}}",
                "services:\n  a:\n    command: >\n      etcd\n      --election-timeout 5000\n",
            })
    void electionTimeoutIsFound(String file) {
        assertEquals("election-timeout=5s..10s", values(ETCD, file));
    }

    @Test
    void helmValuesAreReadByPath() {
        assertEquals("nodes=3 heartbeat=500ms election-timeout=5s..10s", values(ETCD, """
                replicaCount: 3
                auth:
                  token: {type: jwt, ttl: 600}
                metrics: {replicaCount: 7}
                extraEnvVars:
                  - {name: ETCD_ELECTION_TIMEOUT, value: "5000"}
                  - {name: ETCD_HEARTBEAT_INTERVAL, value: "500"}
                """));
    }

    @Test
    void statefulSetGivesReplicasArgumentsAndVariables() {
        assertEquals("nodes=3 heartbeat=500ms snapshot-after=10000", values(ETCD, """
                kind: StatefulSet
                spec:
                  replicas: 3
                  template:
                    spec:
                      containers:
                        - name: etcd
                          args: ["--snapshot-count=10000"]
                          env: [{name: ETCD_HEARTBEAT_INTERVAL, value: "500"}]
                        - {name: etcd-exporter}
                """));
    }

    @Test
    void brokerWithoutAReplicationFactorHasOneReplica() {
        assertEquals("failover-after=18s promote=any nodes=1", values(KAFKA, """
                services:
                  kafka1:
                    image: apache/kafka:3.9.0
                    environment:
                      KAFKA_BROKER_SESSION_TIMEOUT_MS: 18000
                      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
                """));
    }

    @Test
    void onlyBrokersAreCounted() {
        assertEquals("nodes=2", values(KAFKA, """
                services:
                  a: {image: "apache/kafka:3.9.0"}
                  b: {image: "apache/kafka:3.9.0", environment: {KAFKA_DEFAULT_REPLICATION_FACTOR: 3}}
                  c: {image: "apache/kafka:3.9.0", environment: {KAFKA_PROCESS_ROLES: controller}}
                  kafka-zookeeper: {image: zookeeper}
                  web: {image: example/kafka-ui}
                """));
    }

    @Test
    void serversOfSeveralShardsAreNotCounted() {
        assertEquals("", values(MONGODB, """
                services:
                  a: {image: mongo, command: mongod --shardsvr --replSet one}
                  b: {image: mongo, command: mongod --shardsvr --replSet two}
                """));
    }

    @Test
    void scriptThatWritesASentinelFileIsRead() {
        assertEquals("nodes=2 monitors=3 quorum=2 failover-after=4s storage=none save-every=0s", values(REDIS, """
                services:
                  primary: {image: redis, command: [redis-server, --save, ""]}
                  replica: {image: redis, command: redis-server --save ""}
                  watcher:
                    image: redis
                    deploy: {replicas: 3}
                    command: >
                      sh -c 'touch s.conf && echo "sentinel monitor m primary 6379 2" >> s.conf &&
                             echo "sentinel down-after-milliseconds m 4000" >> s.conf &&
                             redis-sentinel s.conf'
                """));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "r [direct: primary] test> rs.conf()\n{\n members: [{host: 'a:1'}, {host: 'b:1'}],\n settings: {electionTimeoutMillis: Long('5000'), id: ObjectId('0')}\n}",
                "// Start.\nrs.initiate({members: [{host: 'a:1'}, {host: 'b:1'}], /* ms */ settings: {electionTimeoutMillis: 5000}});",
                "const cfg = {members: [{host: 'a'}, {host: 'b'}]};\ncfg.settings.electionTimeoutMillis = 5000;\nrs.reconfig(cfg);",
                "{\"members\": [{\"host\": \"a\"}, {\"host\": \"b\"}], \"settings\": {\"electionTimeoutMillis\": {\"$numberInt\": \"5000\"}}}",
                "services:\n  init:\n    command: mongosh --eval \"rs.initiate({members:[{host:'a'},{host:'b'}],settings:{electionTimeoutMillis:5000}})\"",
            })
    void replicaSetIsFound(String file) {
        assertEquals("nodes=2 heartbeat=1s failover-after=5s..5.75s renew-timeout=5s", values(MONGODB, file));
    }

    @Test
    void embeddedFileKeepsItsLineNumbers() {
        assertEquals(
                List.of("a: took syncLimit=2 (line 5)"),
                read(ZOOKEEPER, "kind: ConfigMap\ndata:\n  zoo.cfg: |\n    # Ticks.\n    syncLimit=2\n")
                        .notes());
    }

    @Test
    void foldedCommandKeepsItsLineNumbers() {
        assertEquals(
                "a: took heartbeat-interval=200 (line 2), election-timeout=5000 (line 3)",
                read(ETCD, "command: >\n  etcd --heartbeat-interval 200\n  --election-timeout 5000\n")
                        .notes()
                        .get(0));
    }

    @Test
    void readPreferenceOfAConnectionStringIsMentioned() {
        assertTrue(read(MONGODB, "URL=mongodb://a/db?readPreference=secondary")
                .notes()
                .contains("a: not simulated: readPreference (line 1)"));
        assertEquals(
                List.of("a: ignored 2 other settings"),
                read(MONGODB, "URL=mongodb://a/db?readPreference=primary").notes());
    }

    @Test
    void conflictBetweenServicesIsReported() {
        assertTrue(warnings(ETCD, """
                services:
                  a: {environment: {ETCD_ELECTION_TIMEOUT: 2000}}
                  b: {environment: {ETCD_ELECTION_TIMEOUT: 3000}}
                """).startsWith("a:3: election-timeout differs from the value at a:2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "election-timeout: {{ timeout }}",
                "ETCD_ELECTION_TIMEOUT=${TIMEOUT}",
                "extraEnvVars: [{name: ETCD_ELECTION_TIMEOUT, valueFrom: {configMapKeyRef: {name: absent, key: t}}}]",
                "extraEnvVars: [{name: ETCD_ELECTION_TIMEOUT, valueFrom: {secretKeyRef: {name: s}}}]",
            })
    void unexpandedValueIsReported(String file) {
        assertTrue(warnings(ETCD, file)
                .startsWith("a:1: election-timeout is ignored, because its value comes from a variable or template"));
    }

    @Test
    void templateWithConditionsIsRejected() {
        assertEquals(
                "a:1: the file is a template; render it first, for example with helm template",
                assertThrows(UsageException.class, () -> read(REDIS, "{% if aof %}\nappendonly yes\n{% endif %}"))
                        .getMessage());
    }

    @Test
    void bracesInARedisValueDoNotChangeTheSyntax() {
        assertEquals("min-replicas=1", values(REDIS, "proc-title-template \"{title}\"\nmin-replicas-to-write 1"));
    }

    @Test
    void tabsAndCarriageReturnsAreRead() {
        Source file = Source.of("a", "syncLimit\t= 2\r\n".getBytes(StandardCharsets.UTF_8));
        assertEquals(
                List.of("system.options.heartbeat=1.5s", "system.options.election-timeout=6s..6.6s"),
                ProductConfiguration.read(ZOOKEEPER, List.of(file)).values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\0b", "a: [1\nb: 2", "{\"a\": {\"b\": 1}", "a: &a [*a]"})
    void brokenFileIsRejected(String file) {
        assertThrows(UsageException.class, () -> read(ETCD, file));
    }

    @Test
    void hugeFileIsRejected() {
        assertThrows(UsageException.class, () -> read(ETCD, "#".repeat(2 << 20)));
    }
}

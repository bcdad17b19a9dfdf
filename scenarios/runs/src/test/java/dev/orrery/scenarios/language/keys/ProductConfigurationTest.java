package dev.orrery.scenarios.language.keys;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options of scenarios from the configuration files of products. */
final class ProductConfigurationTest {
    private static ProductConfiguration read(String text) {
        return ProductConfiguration.read("file", text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "heartbeat-interval: 200 # ms                       | like=etcd-3.5         | options.heartbeat=200ms",
                "ExecStart=/bin/etcd --name n1 --election-timeout=2000 | like=etcd-3.5      | options.election-timeout=2s..4s",
                "Environment=\"ETCD_SNAPSHOT_COUNT=5000\"          | like=etcd-3.5         | options.snapshot-after=5000",
                "{\"server\":true,\"bootstrap_expect\":3}           | like=consul-1.20      | nodes=3",
                "syncLimit=2                                        | like=zookeeper-3.9    | options.election-timeout=4s..4.4s",
                "write_request_timeout_in_ms: 5000                  | like=cassandra-4.1    | options.replica-timeout=5000ms",
                "auto_bootstrap: false                              | like=cassandra-4.1    | options.bootstrap=false",
                "synchronous_mode: true                             | like=postgres-patroni | options.confirm=one",
                "sentinel down-after-milliseconds mymaster 5000     | like=redis-sentinel   | options.failover-after=5s..6s",
                "\"w\" : 1,                                         | like=mongodb-7        | options.confirm=alone",
                "appendfsync always                                 | like=redis-sentinel   | options.durable=false",
                "acks=1                                             | like=kafka-3.9        | options.confirm=alone",
            })
    void lineOfEachProductSetsItsOption(String line, String product, String option) {
        assertEquals(
                List.of("system." + product, "system." + option), read(line).values());
    }

    @Test
    void blocksOfHclAreRead() {
        assertEquals(
                List.of(
                        "system.like=consul-1.20",
                        "system.options.heartbeat=100ms",
                        "system.options.election-timeout=1s..2s",
                        "system.options.lease=500ms"),
                read("performance {\n  raft_multiplier = 1\n}\n").values());
    }

    @Test
    void whatCannotBeUsedIsNamedAndTheRestIsTaken() {
        ProductConfiguration configuration =
                read("name: n1\nheartbeat-interval: fast\n?\nelection-timeout: 3000\ndata-dir: /var/etcd\n");
        assertEquals(List.of("system.like=etcd-3.5", "system.options.election-timeout=3s..6s"), configuration.values());
        assertEquals(
                List.of(
                        "file:3: this line cannot be parsed, so it is ignored",
                        "file:2: 'fast' is not an integer, so heartbeat keeps the default of etcd-3.5",
                        "file: not simulated: name, data-dir"),
                configuration.notes());
    }

    @Test
    void redisSyncsEachWriteOnlyIfItHasALog() {
        assertEquals(
                List.of("system.like=redis-sentinel", "system.options.durable=true"),
                read("appendonly yes\nappendfsync always\n").values());
    }

    @Test
    void lineWithoutItsColonIsNotTakenForASetting() {
        assertEquals(
                List.of("file:3: this line cannot be parsed, so it is ignored"),
                read("pre-vote: true\nelection-timeout: 3000\nsnapshot-count 5000\n")
                        .notes());
    }

    @Test
    void passwordOnItsOwnLineIsNotPrinted() {
        assertEquals(
                List.of("file:4: this line cannot be parsed, so it is ignored", "file: not simulated: password"),
                read("ttl: 30\nloop_wait: 10\npassword: >-\n  not a real password\n")
                        .notes());
    }

    @Test
    void durationThatOverflowsKeepsItsDefault() {
        assertEquals(
                List.of(
                        "file:1: the resulting duration is too long, so election-timeout keeps the default of zookeeper-3.9"),
                read("tickTime=999999999\nsyncLimit=999999999\n").notes());
    }

    @Test
    void fileFromWindowsIsRead() {
        assertEquals(
                List.of(
                        "system.like=zookeeper-3.9",
                        "system.options.heartbeat=500ms",
                        "system.options.election-timeout=5s..5.5s"),
                ProductConfiguration.read("file", "tickTime\t= 1000\r\nsyncLimit=5\r\n".getBytes(UTF_16))
                        .values());
    }

    @Test
    void fileWithoutAKnownSettingNamesTheProducts() {
        assertEquals(
                List.of(
                        "file has no setting that Orrery simulates; configuration files are supported for etcd-3.5, consul-1.20, zookeeper-3.9, cassandra-4.1,"
                                + " postgres-patroni, redis-sentinel, mongodb-7, kafka-3.9"),
                read("server = true\n").notes());
    }
}

package dev.orrery.scenarios.config;

import static dev.orrery.scenarios.config.Configs.ETCD;
import static dev.orrery.scenarios.config.Configs.PATRONI;
import static dev.orrery.scenarios.config.Configs.REDIS;
import static dev.orrery.scenarios.config.Configs.read;
import static dev.orrery.scenarios.config.Configs.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.scenarios.invocation.UsageException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of the product, and the messages about the files. */
final class ProductConfigurationTest {
    @Test
    void notesListWhatWasTakenAndWhatMattersAndCountTheRest() {
        assertEquals(
                List.of(
                        "a: took election-timeout=3000 (line 2)",
                        "a: not simulated: unsafe-no-fsync (line 4)",
                        "a: ignored 2 other settings"),
                read(ETCD, "name: n1\nelection-timeout: 3000\ndata-dir: /var/etcd\nunsafe-no-fsync: true\n")
                        .notes());
    }

    @Test
    void fileOfAnotherProductCannotBeHonoured() {
        ProductConfiguration configuration = read(ETCD, "replicaCount: 5\ntickTime: 1000\n");
        assertEquals(List.of(), configuration.values());
        assertEquals(Set.of("a"), configuration.voids().keySet());
    }

    @Test
    void productIsChosenIfTheScenarioHasNone() {
        ProductConfiguration configuration = read("", "acks=1");
        assertEquals(List.of("system.like=kafka-3.9", "system.options.confirm=alone"), configuration.values());
        assertEquals(
                "the scenario has no system.like, so the configuration chose kafka-3.9",
                configuration.notes().get(0));
    }

    @Test
    void ambiguousProductIsRejected() {
        assertEquals(
                "a: found settings for zookeeper-3.9, kafka-3.9; choose the product, for example with --set system.like=zookeeper-3.9",
                assertThrows(UsageException.class, () -> read("", "acks=1\ntickTime=1000"))
                        .getMessage());
    }

    @Test
    void settingsOfSeveralFilesAreCombined() {
        assertEquals("storage=log durable=true", values(REDIS, "appendonly yes", "appendfsync always"));
    }

    @Test
    void remedyIsTranslatedTogetherWithTheFiles() {
        Source broker = new Source("a", "acks=1\nmin.insync.replicas=2\ndefault.replication.factor=3", 1, true);
        assertEquals(
                List.of("system.options.min-replicas=1", "system.options.confirm=in-sync"),
                ProductConfiguration.valuesOf(Configs.KAFKA, "acks=all", List.of(broker)));
    }

    @Test
    void fileThatRepeatsAnotherFileIsUsed() {
        assertEquals(List.of(), read(REDIS, "appendonly yes", "appendonly yes").allWarnings());
    }

    @Test
    void fileThatDefinesAVariableIsUsed() {
        assertEquals(
                List.of(),
                read(ETCD, "election-timeout: ${TIMEOUT}", "TIMEOUT=5000").allWarnings());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ttl: 30\npassword: >-\n  hunter2\n",
                "ttl: hunter2",
                "synchronous_mode: hunter2",
                "hunter2: 1\nloop_wait: ${A:-hunter2}",
                "hunter2 loop_wait",
                "hunter2: {loop_wait: 5}",
                "standby_cluster: {host: hunter2}",
                "kind: ConfigMap\ndata: {hunter2.yml: 'ttl: [hunter2'}",
            })
    void textThatWasNotTakenIsNeverPrinted(String file) {
        assertFalse(read(PATRONI, file).toString().contains("hunter2"));
    }
}

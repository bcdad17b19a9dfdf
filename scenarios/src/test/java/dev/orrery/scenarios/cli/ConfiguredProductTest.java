package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verdicts for a product's own configuration files, compared with recorded results of the real products. Runs use seed 1. */
final class ConfiguredProductTest {
    private static final String WRITES = "workload: {name: register, rate: 5/s, mix: {write: 1}}\n";
    private static final String ETCD =
            "system: {like: etcd-3.5}\nduration: 6s\nworkload: {name: register, rate: 20/s}\n";

    @TempDir
    private Path directory;

    /**
     * Three members of MongoDB 7.0, whose syncs took 200 ms, were killed together. With w: 1, they lost 3 and 4 of 30 acknowledged writes in two trials.
     * With w: majority, they lost none.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"w": 1}          | true
            {"w": "majority"} | false
            """)
    void mongoDbLosesWritesInAPowerCutAsTheRealProductDid(String concern, boolean losesWrites) throws IOException {
        String scenario = """
                system: {like: mongodb-7}
                duration: 35s
                workload: {name: register, rate: 100/s, mix: {write: 3, read: 1}}
                faults: [{kill: {target: all, restart-after: 2s}, at: 12s}]
                """;
        Outcome outcome = configured(scenario, "{\"defaultWriteConcern\": " + concern + "}", "sweep", "--seeds=0..3");
        assertEquals(losesWrites ? 1 : 0, outcome.exitCode(), outcome::toString);
        assertEquals(losesWrites, outcome.out().contains("no-confirmed-write-lost"), outcome::toString);
    }

    /** Kafka 3.9.1 with min.insync.replicas=2 and one replica in sync accepted 40 of 40, 40 of 40, and 0 of 20 writes. */
    @ParameterizedTest
    @CsvSource({"2, 1, 100", "1, all, 100", "2, all, 0"})
    void kafkaAcceptsTheWritesThatTheRealProductAccepted(int factor, String acks, int percent) throws IOException {
        String scenario = "system: {like: kafka-3.9}\nduration: 60s\n" + WRITES
                + (factor == 1 ? "" : "faults: [{kill: n2, at: 15s}]\n")
                + "thresholds: {answered: {limit: '%s %d%%', from: 50s}}"
                        .formatted(percent == 0 ? "<=" : ">=", percent);
        String file = "min.insync.replicas=2\ndefault.replication.factor=" + factor + "\nacks=" + acks;
        JsonNode result = new JsonMapper()
                .readTree(
                        configured(scenario, file, "run", "--seed=1", "--json").out());
        assertEquals("pass", result.at("/thresholds/0/verdict").asString(), result::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "broker.id=1, --quiet, 1",
        "broker.id=1, --set=system.nodes=3, 0",
        "default.replication.factor=3, --quiet, 0"
    })
    void kafkaTopicHasOneReplicaByDefault(String file, String option, int exitCode) throws IOException {
        String scenario = "system: {like: kafka-3.9, nodes: 3}\nduration: 60s\n" + WRITES
                + "faults: [{kill: primary, at: 15s}]\nthresholds: {unavailable: '< 30s'}";
        Outcome outcome = configured(scenario, file, "run", "--seed=1", option);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run   | --seed=1     | unsafe-no-fsync: true        | --quiet                  | 3
            sweep | --seeds=1..2 | unsafe-no-fsync: true        | --quiet                  | 3
            run   | --seed=1     | unsafe-no-fsync: true        | --set=not-simulated=null | 0
            run   | --seed=1     | unsafe-no-fsync: false       | --quiet                  | 0
            run   | --seed=1     | election-timeout: ${TIMEOUT} | --quiet                  | 3
            run   | --seed=1     | services: {a: {image: etcd}} | --quiet                  | 3
            run   | --seed=1     | services: {a: {image: etcd}} | --set=system.nodes=3     | 0
            """)
    void inputThatIsNotHonouredPreventsAPass(String command, String seeds, String file, String option, int exitCode)
            throws IOException {
        Outcome outcome = configured(ETCD, file, command, seeds, option);
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "3, --quiet, 0",
        "5, --quiet, 3",
        "5, --set=system.options.write-quorum=3 --set=system.options.read-quorum=3, 0"
    })
    void quorumForThreeReplicasIsNotUsedForFive(int replicas, String options, int exitCode) throws IOException {
        String scenario = "system: {like: cassandra-4.1, nodes: 5, options: {replicas: " + replicas
                + "}}\nduration: 4s\nworkload: {name: mv-register, clients: 1, think: 100ms}";
        Outcome outcome = configured(scenario, "consistency = QUORUM", ("run --seed=1 " + options).split(" ", -1));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    @Test
    void storedPlanStaysInconclusiveWithoutTheFile() throws IOException {
        configured(ETCD, "unsafe-no-fsync: true", "run", "--seed=1");
        try (Stream<Path> files = Files.walk(directory)) {
            Path plan =
                    files.filter(file -> file.endsWith("plan.yaml")).findFirst().orElseThrow();
            Outcome outcome = orrery("run", plan.toString(), "--seed=1", "--out=" + directory.resolve("again"));
            assertEquals(3, outcome.exitCode(), outcome::toString);
            assertTrue(outcome.out().contains("inputs-honoured"), outcome::toString);
        }
    }

    private Outcome configured(String scenario, String configuration, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        words.add(Files.writeString(directory.resolve("product.yaml"), "name: product\n" + scenario)
                .toString());
        words.add("--config=" + Files.writeString(directory.resolve("settings"), configuration));
        words.add("--out=" + directory.resolve("runs"));
        return orrery(words.toArray(String[]::new));
    }
}

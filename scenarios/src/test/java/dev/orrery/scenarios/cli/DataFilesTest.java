package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.samples.KeySample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of scenarios that take latencies and keys from files. */
final class DataFilesTest {
    private static final String CLUSTER = """
            name: measured
            system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}}
            duration: 3s
            """;

    private static final String BALANCER = """
            name: measured
            system: {name: load-balancer, nodes: 2}
            duration: 2s
            """;

    private static final String FROM_FILES = CLUSTER + """
            workload: {name: register, rate: 100/s, zones: [a], keys: {file: keys.txt}}
            network: {distances: {file: pings.csv}}
            """;

    /** A scenario with a planted bug: after the partition, a server that lacks committed entries wins the election. */
    private static final String FAILING =
            FROM_FILES.replace("raft-kv,", "raft-kv, options: {mutant: R01, pre-vote: false},") + """
            faults:
              - {partition: {shape: isolate, target: {role: follower}}, at: 500ms, for: 1s}
              - {kill: {target: {role: leader}}, at: 1450ms}
            """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void writeDataFiles() throws IOException {
        write("pings.csv", ",a,b,c\na,2,20,20\nb,20,2,20\nc,20,20,2\n");
        write("keys.txt", "/cart\n/cart\n/cart\n/stock\n");
    }

    @Test
    void roundTripsAreHalvedAndTheOutputSaysSo() throws IOException {
        Outcome run = run(FROM_FILES);

        assertTrue(run.out().contains("6 ping times from pings.csv in ms (assumed), round trips halved"), run::out);
        assertTrue(Files.readString(folder.resolve("runs/measured/0x1/scenario.yaml"))
                .contains("{between: [a, b], latency: 10ms}"));
    }

    @Test
    void systemReceivesTheKeysOfTheFile() throws IOException {
        run(FROM_FILES);

        assertTrue(Files.readString(folder.resolve("runs/measured/0x1/history.edn"))
                .contains("\"/cart\""));
    }

    @Test
    void runReplaysAfterItsFilesHaveChangedOrGone() throws IOException {
        run(FROM_FILES);
        changeDataFiles();

        Outcome replay = orrery("replay", folder.resolve("runs/measured/0x1").toString());

        assertTrue(replay.out().contains("IDENTICAL"), replay::toString);
    }

    @Test
    void failureIsReproducedAndShrunkAfterItsFilesHaveChangedOrGone() throws IOException {
        Outcome failed = run(FAILING);
        changeDataFiles();
        Path run = folder.resolve("runs/measured/0x1");

        assertTrue(failed.out().contains("run " + run.resolve("scenario.yaml")), failed::out);
        assertEquals(0, orrery("shrink", run.toString(), "--budget", "30").exitCode());
        assertEquals(1, orrery("replay", run.resolve("shrunk.yaml").toString()).exitCode());
    }

    @Test
    void savedCaseFailsAfterItsFilesHaveChangedOrGone() throws IOException {
        String cases = folder.resolve("cases").toString();
        orrery("sweep", write("s.yaml", FAILING), "--seeds", "1", "--save-failures", cases, "--out", runs());
        changeDataFiles();

        Outcome replay = orrery("replay", cases);

        assertEquals(1, replay.exitCode(), replay::toString);
    }

    @Test
    void missingAndContradictoryDistancesAreErrorsOfValidateAndRun() throws IOException {
        String text = CLUSTER + """
                workload: {name: register}
                network:
                  distances:
                    - {between: [a, b], latency: 8ms}
                    - {between: [b, a], latency: 9ms}
                    - {between: [b, c], latency: 7ms}
                """;

        for (Outcome outcome : List.of(orrery("validate", write("s.yaml", text)), run(text))) {
            String printed = outcome.out() + outcome.err();
            assertEquals(2, outcome.exitCode());
            assertTrue(printed.contains("error[S056]: no distance between a and c"), printed);
            assertTrue(printed.contains("error[S040]: this distance never applies"), printed);
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5, true", "20, false"})
    void emptyDiagonalIsAWarningIfItMakesTheOwnZoneTheSlowest(String ping, boolean isWarned) throws IOException {
        write("pings.csv", ",a,b,c\na,,X,X\nb,X,,X\nc,X,X,\n".replace("X", ping));

        String problems = read(FROM_FILES).problems().toString();

        assertEquals(isWarned, problems.contains("no distance within a: "), problems);
    }

    @Test
    void oneWayColumnIsNotHalved() throws IOException {
        write("pings.csv", "from,to,one_way_ms\na,b,20\na,c,30\nb,c,30\n");

        assertTrue(run(FROM_FILES).out().contains("taken as one-way latencies"));
    }

    @Test
    void outputOfWrk2IsInMilliseconds() throws IOException {
        write("wrk2.txt", "Detailed Percentile spectrum:\nValue Percentile TotalCount\n6.0 0.5 1\n9.0 1.0 2\n");

        assertTrue(run(FROM_FILES + "disk: {sync: {file: wrk2.txt}}\n").out().contains("wrk2.txt in ms: p50 6ms"));
        assertEquals(
                2,
                run(FROM_FILES + "disk: {sync: {file: wrk2.txt, unit: us}}\n").exitCode());
    }

    @Test
    void balanceOfFewStoredKeysHasACaveat() throws IOException {
        String ring = FROM_FILES
                .replace("raft-kv", "dynamo-kv")
                .replace("count: 3", "count: 12")
                .replace("register", "mv-register");

        assertTrue(orrery("run", write("s.yaml", ring), "--seed", "1", "-v", "--out", runs())
                .words()
                .contains("is partly chance, because the number of stored replicas is only "));
    }

    @Test
    void completeDistancesHaveNoWarning() {
        assertEquals(List.of(), read(FROM_FILES).problems());
    }

    @Test
    void misspeltZoneGetsASuggestion() throws IOException {
        write("pings.csv", "from,to,rtt\na,b,20\na,ireland,30\nb,ireland,30\n");

        String problems =
                read(FROM_FILES.replace("b, c]", "b, irland]")).problems().toString();

        assertTrue(problems.contains("the zone 'irland' is not in this file; did you mean 'ireland'?"), problems);
    }

    @Test
    void missingFileIsAnError() throws IOException {
        Files.delete(folder.resolve("keys.txt"));

        Outcome run = run(FROM_FILES);

        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("error[S055]: cannot use 'keys.txt'"), run::err);
    }

    @Test
    void storedScenarioEqualsTheOriginalWhateverTheKeysContain() throws IOException {
        write("keys.txt", "null\n~\n007\n7\na: b\n#x\n\"q\"\n[1, 2]\nü\u2028é\n\\n\n<b>\n");
        ScenarioReader.Reading original = read(FROM_FILES + "disk: {sync: {p50: 1ms, p99.9: 9ms}}\n");

        Scenario stored = ScenarioReader.read("stored", Objects.requireNonNull(original.resolved()))
                .scenario();

        assertEquals(Objects.requireNonNull(original.scenario(), original::toString), stored);
    }

    @Test
    void hotKeyKeepsItsFractionInASampleOfALargeFile() throws IOException {
        write(
                "keys.txt",
                IntStream.range(0, 30_000).mapToObj(i -> "k" + i + "\nhot\n").collect(Collectors.joining()));

        ScenarioReader.Reading reading = read(FROM_FILES);

        WorkloadSpec.Keys keys =
                Objects.requireNonNull(reading.scenario()).workload().keys();
        assertEquals(KeySample.MAX_KEYS, keys.count());
        assertEquals("hot", keys.names().get(0));
        assertEquals(30_000, keys.requests().get(0));
        assertEquals(60_000, keys.requests().stream().mapToLong(Long::longValue).sum());
        assertFalse(reading.problems().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"arrivals, 0, 0", "arrivals, 2, 0", "arrivals, 3, 3", "keys, 0, 0", "keys, 2, 0", "keys, 3, 3"})
    void logWithManyUnreadableLinesGivesNoPass(String key, int unreadable, int exitCode) throws IOException {
        write(
                "access.log",
                "192.0.2.1 - - [04/Mar/2026:09:00:00 +0000] \"GET /a HTTP/1.1\" 200 12 \"-\" \"x\"\n".repeat(200)
                        + "1767225600.123 GET /a 200\n".repeat(unreadable));
        String text = BALANCER + "workload: {name: requests, " + key + ": {file: access.log}}\n";

        assertEquals(exitCode, run(text).exitCode());
        assertEquals(unreadable == 0, read(text).problems().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"total, 3", "requests, 0"})
    void columnThatMayCountRequestsGivesNoPass(String column, int exitCode) throws IOException {
        write("keys.txt", "key," + column + "\na,90\nb,10\n");

        assertEquals(exitCode, run(FROM_FILES).exitCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10001 | cache-size: 99 | hit-rate: '>= 0%'       | 3
            10001 | cache-size: 99 | op-latency.p99: '< 1s'  | 3
            10001 | cache-size: 0  | balance.requests: '< 2' | 3
            10001 | cache-size: 0  | op-latency.p99: '< 1s'  | 0
            10001 | cache-size: 99 | ''                      | 0
            10000 | cache-size: 99 | hit-rate: '>= 0%'       | 0
            """)
    void limitThatDependsOnAllKeysDoesNotPassWithASample(int keys, String option, String limit, int exitCode)
            throws IOException {
        write("keys.txt", IntStream.range(0, keys).mapToObj(i -> "k" + i + "\n").collect(Collectors.joining()));
        String text = BALANCER.replace("nodes: 2", "nodes: 2, options: {" + option + "}")
                + "workload: {name: requests, keys: {file: keys.txt}}\n"
                + (limit.isEmpty() ? "" : "thresholds: {" + limit + "}\n");

        assertEquals(exitCode, run(text).exitCode());
        assertEquals(keys <= KeySample.MAX_KEYS, read(text).problems().isEmpty());
    }

    private void changeDataFiles() throws IOException {
        write("keys.txt", "other\n");
        Files.delete(folder.resolve("pings.csv"));
    }

    private ScenarioReader.Reading read(String text) {
        return ScenarioReader.read(
                "s.yaml", text.getBytes(StandardCharsets.UTF_8), Overrides.NONE, Catalog.onClassPath(), folder);
    }

    private Outcome run(String text) throws IOException {
        return orrery("run", write("s.yaml", text), "--seed", "1", "--out", runs());
    }

    private String runs() {
        return folder.resolve("runs").toString();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}

package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.BalancerRuns.MS;
import static dev.orrery.scenarios.run.BalancerRuns.read;
import static dev.orrery.scenarios.run.BalancerRuns.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.samples.ArrivalSample;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.shared.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrivals that clients share, from a rate or from a log, with seed 1. */
final class ArrivalsTest {
    private static final String SYSTEM = "system: load-balancer\nduration: 9999ms\n";

    private static ScenarioReader.Reading log(Path directory, String content, String keys) throws IOException {
        Files.writeString(directory.resolve("log"), content);
        return read(SYSTEM + "workload: {name: requests, arrivals: {file: log" + keys + "}}", directory);
    }

    private static List<TimedRequest> arrivals(ScenarioReader.Reading reading) {
        return ((Requests) Objects.requireNonNull(reading.scenario(), reading.problems()::toString)
                        .workload()
                        .provider())
                .arrivals();
    }

    private static List<ProblemCode> codes(ScenarioReader.Reading reading) {
        return reading.problems().stream().map(Problem::code).toList();
    }

    /** The entry of size 2 evicts the first entry, and an entry of size 0 is never stored. */
    @ParameterizedTest
    @CsvSource({"7|1, 7|1, 1", "7|1, 8|2, 0", "7|0, 7|0, 0"})
    void arrivalCanDescribeItsCacheEntry(String entry, String between, long hits) {
        FinishedRun run = run("""
        system: {name: load-balancer, nodes: 1, options: {cache-size: 2}}
        duration: 5s
        warm-up: 2500ms
        workload: {name: requests, arrivals: ['1s 2ms|90ms|%s /a', '2s 2ms|90ms|%s /b', '3s 2ms|90ms|%1$s /c']}
        """.formatted(entry, between));

        assertEquals(hits, run.backendsSince(2_500_000_000L).getFirst().hits());
    }

    @ParameterizedTest
    @CsvSource({"idle-client, false", "own-client, true"})
    void onlyAnArrivalWithItsOwnClientWaitsWhileOthersAreIdle(String dispatch, boolean waits) {
        FinishedRun run = run("""
        system: {name: raft-kv, nodes: 1}
        duration: 10s
        warm-up: 5s
        cpu: {cores: 100, service-time: 50ms}
        workload: {name: register, clients: 100, rate: 100/s, arrival: poisson, keys: 1000, dispatch: %s}
        """.formatted(dispatch));

        assertEquals(
                waits, run.requests().ledger().due().stream().anyMatch(request -> request.sentAt() > request.dueAt()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rate: 100/s | pause: {mode: all} | 1000",
                "rate: 100000/s | pause: {mode: all} | 999900",
                "rate: 100/s | kill: c1 | 1000",
                "rate: 100/s | kill: c1, for: 2s | 1000",
                "arrivals: [1s, 1s, 2s, 3s, 4s] | pause: {mode: all} | 5",
                "arrivals: [1s, 1s, 2s, 3s, 4s] | kill: c1, for: 2s | 5"
            })
    void everyArrivalIsCounted(String load, String fault, long due) {
        FinishedRun run = run(SYSTEM + "workload: {name: requests, clients: 2, timeout: 60s, " + load + "}\nfaults: [{"
                + fault + ", at: 5ms}]");

        assertEquals(due, run.requests().ledger().counts().due());
    }

    private static List<String> traffic(int clients) {
        return run(SYSTEM + "cpu: {service-time: 20ms}\nworkload: {name: requests, arrival: poisson, clients: "
                        + clients + "}")
                .history()
                .operations()
                .stream()
                .limit(200)
                .map(request -> request.intendedAt() + " " + request.key())
                .toList();
    }

    @Test
    void timesAndKeysDoNotDependOnTheClients() {
        assertEquals(traffic(50), traffic(2));
    }

    @Test
    void logIsSortedAndStartsAtZero(@TempDir Path directory) throws IOException {
        assertEquals(
                List.of(
                        new TimedRequest(0, TimedRequest.NO_WORK, "/a b"),
                        new TimedRequest(5_000_000, 1_500_000, "/é")),
                arrivals(log(directory, "at_ms,work_ms,key\n12,1.5,/é\n7,,/a b\n", "")));
    }

    @Test
    void writtenScenarioDoesNotNeedTheLog(@TempDir Path directory) throws IOException {
        Scenario scenario = Objects.requireNonNull(
                log(directory, "at_ms,key\n1,\"/a, b: [#']\"\n2,\n", "").scenario());

        assertEquals(
                scenario,
                ScenarioReader.read("plan", ScenarioWriter.write(scenario)).scenario());
    }

    @Test
    void timestampsInWholeSecondsDoNotCauseBursts(@TempDir Path directory) throws IOException {
        List<TimedRequest> arrivals = arrivals(log(
                directory, "192.0.2.1 - - [10/Oct/2025:13:55:36 +0000] \"GET / HTTP/1.1\" 200 5\n".repeat(1000), ""));

        assertEquals(500, arrivals.get(500).at() / MS, 50);
    }

    @Test
    void longLogIsCutWithAWarning(@TempDir Path directory) throws IOException {
        ScenarioReader.Reading reading =
                log(directory, "at_ms,key\n" + "2,late\n".repeat(ArrivalSample.MAX_REQUESTS) + "1,early\n", "");

        assertEquals("early", arrivals(reading).get(0).key());
        assertEquals(List.of(ProblemCode.PARTIAL_KEY_FILE), codes(reading));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "20000, 0"})
    void runThatOutlastsTheStoredRequestsCannotPass(int lastMillis, int notSimulated, @TempDir Path directory)
            throws IOException {
        String rows = "at_ms,key\n1,a\n" + (lastMillis + ",b\n").repeat(ArrivalSample.MAX_REQUESTS);

        assertEquals(
                notSimulated,
                Objects.requireNonNull(log(directory, rows, "").scenario())
                        .notSimulated()
                        .size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stages: [{rate: 10/s, for: 2s}, {rate: 90/s, for: 1s}] | 2s     | {answered: '> 1%'} | INCONCLUSIVE
            stages: [{rate: 10/s, for: 2s}, {rate: 90/s, for: 1s}] | 2500ms | {answered: '> 1%'} | INCONCLUSIVE
            stages: [{rate: 10/s, for: 2s}, {rate: 90/s, for: 1s}] | 3s     | {answered: '> 1%'} | PASS
            stages: [{rate: 10/s, for: 2s}, {rate: 90/s, for: 1s}] | 2s     | null               | PASS
            arrivals: [1s, 3s]                                     | 2s     | {answered: '> 1%'} | INCONCLUSIVE
            arrivals: [1s, 3s]                                     | 4s     | {answered: '> 1%'} | PASS
            """)
    void thresholdsCannotPassOnAPartOfTheLoadWithSeed0(
            String load, String duration, String thresholds, Verdict verdict) {
        FinishedRun run = run("system: load-balancer\nduration: %s\nworkload: {name: requests, %s}\nthresholds: %s"
                .formatted(duration, load, thresholds));

        assertEquals(verdict, run.result().outcome().verdict());
    }

    @Test
    void arrivalsAfterTheEndGiveAWarning() {
        assertEquals(
                List.of(ProblemCode.NEVER_BEGINS),
                codes(read(SYSTEM + "workload: {name: requests, arrivals: [1s, 10s]}")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "at_ms,key; | ''",
                "user,key;a,b | ''",
                "at_ms,work_ms;1,-2 | ''",
                "at_ms,pool;1,a;2,b | ''",
                "at_ms,pool;1,a | , pool: b",
                "at_ms,key;1,a | , field: user"
            })
    void unusableLogIsRejected(String lines, String keys, @TempDir Path directory) throws IOException {
        assertEquals(List.of(ProblemCode.UNUSABLE_FILE), codes(log(directory, lines.replace(';', '\n'), keys)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arrivals: [2s, 1s]",
                "arrivals: [1s /cart]",
                "arrivals: [1s], rate: 5/s",
                "arrivals: [1s], keys: 5",
                "dispatch: idle-client, arrival: stagger",
                "dispatch: idle-client, think: 1s"
            })
    void contradictoryLoadIsRejected(String load) {
        assertNull(read(SYSTEM + "workload: {name: requests, " + load + "}").scenario());
    }
}

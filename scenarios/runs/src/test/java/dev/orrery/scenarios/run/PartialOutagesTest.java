package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Partial outages agree with the history, and their reasons with the scenario. The seed is 1 unless the scenario is generated. */
@Tag("seeds")
final class PartialOutagesTest {
    private static final long SECOND = 1_000_000_000;
    private static final String POOL =
            "system: {name: load-balancer, nodes: 4, options: {%s}}\nworkload: {name: requests, rate: %d/s, timeout: 1s}\n";
    private static final String RING =
            "system: {name: dynamo-kv, nodes: 6, options: {%s}}\nworkload: {name: mv-register, keys: 1000, rate: %d/s}\n";
    private static final String CPU = "cpu: {cores: 1, service-time: 10ms}\n";

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("orrery.allSeeds") ? 60 : 4);
    }

    private static FinishedRun generated(long seed) {
        RandomStream random = new RandomStream(new Seed(seed).key("faults"));
        List<String> faults = Stream.of("n1", random.pick(List.of("n2", "[n2, n3]", "[n2, n3, n4]")))
                .map(target -> "{%s: %s, at: %dms%s}"
                        .formatted(
                                random.pick(List.of("kill", "pause", "partition", "stop")),
                                target,
                                2000 + random.below(5000),
                                random.pick(List.of("", ", for: 2s", ", for: 5s"))))
                .toList();
        return run((seed % 2 == 0 ? POOL : RING).formatted("", 40 + random.below(60)) + "faults: " + faults, seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shareIsThatOfTheHistory(long seed) {
        FinishedRun run = generated(seed);

        for (Outage outage : run.result().details().partialOutages()) {
            List<Operation> due = due(run, outage.from(), outage.to());
            // The requests that are open at the end are undecided.
            double open = due.stream()
                    .filter(each -> each.outcome() == Operation.Outcome.OPEN)
                    .count();
            assertEquals(
                    percentMissed(due),
                    number("(\\d+)%", outage.scope()),
                    0.5 + 100 * open / due.size(),
                    outage::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyBadPeriodIsInSomeOutage(long seed) {
        FinishedRun run = generated(seed);
        RunResult result = run.result();

        for (long time = 0; time < 12 * SECOND; time += SECOND) {
            long from = time;
            long to = from + 3 * SECOND;
            boolean isReported = Stream.concat(result.outages().stream(), result.details().partialOutages().stream())
                    .anyMatch(outage -> outage.from() < to && outage.to() > from);
            assertTrue(
                    isReported || percentMissed(due(run, from, to)) < 15,
                    () -> "from " + from + " " + result.plan().steps());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft-kv | register | {kill: all, at: 4s, for: 5s}",
                "dynamo-kv | mv-register | {kill: n1, at: 4s}",
                "load-balancer | requests | {stop: n1, at: 4s}",
                "lock-db | bank | {delay: 100us, at: 4s, for: 5s}"
            })
    void totalOutagesAndUsualFailuresAreNotPartial(String system, String workload, String fault) {
        RunResult result = run("system: %s\nworkload: %s\nfaults: [%s]".formatted(system, workload, fault), 1)
                .result();

        assertEquals(List.of(), result.details().partialOutages());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"n1, n2 | ", "n1, n2, n3 | ", "n1, n2, n3, n4 | ", "n1 | r: 3, w: 3"})
    @Tag("slow")
    void keySpaceWithoutAQuorumPredictsTheFailures(String stopped, String options) {
        FinishedRun run = run(
                RING.formatted(options == null ? "" : options, 100)
                        + "faults: [{stop: [%s], at: 2s, for: 12s}]".formatted(stopped),
                1);

        // The retries of the last second's requests succeed.
        assertEquals(
                percentMissed(due(run, 2 * SECOND, 13 * SECOND)),
                number(
                        "(\\d+)% of the key space",
                        run.result().impact().facts().get(0).what()),
                5);
    }

    @ParameterizedTest
    @CsvSource({"1s, 11, 13", "10s, 6, 8", "30s, 6, 8"})
    void endDoesNotDependOnTheTimeout(String timeout, int seconds, int end) {
        String pool = POOL.formatted("retries: 0, max-fails: 0", 100).replace("/s}", "/s, timeout: " + timeout + "}");

        assertEquals(
                end,
                partial(pool + "faults: [{stop: n1, at: 2s, for: %ds}]".formatted(seconds))
                                .to()
                        / 1e9,
                0.1);
    }

    @ParameterizedTest
    @CsvSource({"15100, 15.1", "15400, 15.4", "15990, 16", "17000, 16"})
    void endJustBeforeTheEndOfTheRunIsSeen(int backAt, double end) {
        Outage outage = partial(POOL.formatted("retries: 0, max-fails: 0", 150)
                + "faults: [{stop: n1, at: 2s, for: %dms}]".formatted(backAt - 2000));

        assertEquals(end, outage.to() / 1e9, 0.05);
    }

    @Test
    void outageWithItsOwnFaultIsNoChanceGap() {
        RunResult result = run(
                        RING.formatted("", 100)
                                + "faults: [{stop: [n1, n2], at: 2s, for: 12s}, {pause: [n3, n4, n5, n6], at: 8s, for: 900ms}]",
                        1)
                .result();

        assertEquals(
                List.of(false),
                result.outages().stream().map(result.details()::isChanceGap).toList());
    }

    /** nginx skips a server until the full second after {@code fail-timeout}. After a power loss, only the restart reveals the failure. */
    @ParameterizedTest
    @CsvSource({"stop, round-robin, 13", "kill, round-robin, 15", "kill, least-connections, 15", "pause, round-robin, 0"
    })
    void exclusionOfAServerIsRecorded(String fault, String policy, int until) {
        RunResult result = run(
                        POOL.formatted("policy: " + policy, 200)
                                + CPU
                                + "faults: [{%s: n1, at: 2s, for: 2s}]".formatted(fault),
                        1)
                .result();
        assertEquals(
                until,
                result.impact().facts().stream()
                                .filter(fact -> fact.what().contains("excluded n1"))
                                .mapToLong(Fact::until)
                                .sum()
                        / 1e9,
                0.05);
    }

    @Test
    void partitionedServerCountsAsAMissingReplica() {
        String stopped = partial(RING.formatted("", 100) + "faults: [{stop: [n1, n5], at: 2s}]")
                .reason();
        String cutOff = partial(RING.formatted("", 100) + "faults: [{stop: n1, at: 2s}, {partition: n5, at: 2s}]")
                .reason();
        assertEquals(number("(\\d+)% of the key space", stopped), number("(\\d+)% of the key space", cutOff));
    }

    /** Two servers can handle 200 requests per second. */
    @ParameterizedTest
    @CsvSource({"stop, 280, n3, n4", "pause, 100, n1, n2", "kill, 100, n1, n2"})
    void requestsWaitAtTheRemainingServersOnlyAboveTheirCapacity(String fault, int rate, String one, String other) {
        RunResult result = run(POOL.formatted("", rate) + CPU + "faults: [{%s: [n1, n2], at: 2s}]".formatted(fault), 1)
                .result();
        assertEquals(
                List.of(one, other),
                requireNonNull(result.impact().periods().get(1).harm()).waits().stream()
                        .limit(2)
                        .map(WaitShare::node)
                        .sorted()
                        .toList());
    }

    @Test
    void pausedServerIsNotBusy() {
        RunResult result = run(POOL.formatted("", 380) + CPU + "faults: [{pause: n1, at: 4s}]", 1)
                .result();

        // It was 95% busy for a quarter of the run.
        assertEquals(24, result.capacity().servers().get(3).busyPercent(), 1);
    }

    @ParameterizedTest
    @CsvSource({"3, 100", "3, 200", "7, 100"})
    void clientIsNotDeadWhileItsOtherRequestsSucceed(int servers, int rate) {
        String pool = POOL.formatted("", rate).replace("nodes: 4", "nodes: " + servers);

        assertEquals(
                List.of(),
                run(pool + "faults: [{kill: n1, at: 2s}]", 1).result().details().unrecovered());
    }

    @Test
    void storedResultKeepsThem() throws IOException {
        RunResult result =
                run(POOL.formatted("", 40) + "faults: [{kill: n1, at: 2s}]", 1).result();
        String json = ResultJson.DOCUMENT.text(new ResultDocument(result, ""));

        assertEquals(
                result.details().partialOutages().get(0),
                ResultJson.DOCUMENT
                        .read(json)
                        .result()
                        .details()
                        .partialOutages()
                        .get(0));
    }

    private static Outage partial(String body) {
        List<Outage> all = run(body, 1).result().details().partialOutages();
        assertEquals(1, all.size(), all::toString);
        return all.get(0);
    }

    private static List<Operation> due(FinishedRun run, long from, long to) {
        return run.history().operations().stream()
                .filter(each -> each.intendedAt() >= from && each.intendedAt() < to)
                .toList();
    }

    private static double percentMissed(List<Operation> operations) {
        return 100.0
                * operations.stream()
                        .filter(each -> each.outcome() != Operation.Outcome.OK
                                || each.completedAt() - each.intendedAt() > SECOND)
                        .count()
                / operations.size();
    }

    private static int number(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertTrue(matcher.find(), text);
        return Integer.parseInt(matcher.group(1));
    }

    private static FinishedRun run(String body, long seed) {
        String text = "name: partial\nduration: 16s\n" + body;
        var read = ScenarioReader.read("partial", text);
        Subject subject =
                Subject.of(requireNonNull(read.scenario(), () -> read.problems().toString()), text);
        return Runs.run(subject, new Seed(seed), RunOptions.DEFAULT.keepGoing(true));
    }
}

package dev.orrery.scenarios.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.series.BackendTable;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.cli.CommandLineRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Inputs that once got a wrong verdict, or showed a bug of an algorithm. Each scenario states its right result. */
@Tag("slow")
final class KnownVerdictsTest {
    static final Path INPUTS = Path.of("src/test/resources/dev/orrery/scenarios/defaults/verdicts");

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(INPUTS)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioEndsAsItExpects(Path file) throws IOException {
        Scenario scenario = WidenedScenario.read(Files.readString(file)).orElseThrow();
        RunResult result = Runs.run(Subject.of(scenario, ""), scenario.seed().orElse(new Seed(1)), RunOptions.LEAN)
                .result();
        assertTrue(
                result.outcome().expected()
                        || (result.hasOnlyOmissions()
                                && scenario.expectedFailure().isEmpty()),
                result.checks()::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "late-drain, queue, eventual, 1",
        "unknown-drain, queue, eventual, 3",
        "added-again, set, eventual, 1",
        "polled-early, kafka, in-order, 1",
        "other-subscriber, kafka, in-order, 1",
        "assigned-later, kafka, in-order, 0",
        "empty-file, files, fsynced-data-durable, 1",
        "second-write, watchers, told-in-time, 1"
    })
    void historyGetsItsVerdict(String name, String model, String level, int exitCode) {
        assertEquals(
                exitCode,
                CommandLineRun.orrery(
                                "check", INPUTS.resolve(name + ".edn").toString(), "--model", model, "--level", level)
                        .exitCode());
    }

    @Test
    void storedHistoryOfALockWithoutQuorumPasses(@TempDir Path out) {
        CommandLineRun.orrery(
                "run", INPUTS.resolve("majority-down.yaml").toString(), "--seed", "1", "--out", out.toString());
        assertEquals(
                0,
                CommandLineRun.orrery(
                                "check",
                                out.resolve("majority-down/0x1/history.edn").toString())
                        .exitCode());
    }

    @Test
    void latencyOfAServerWithUnfinishedRequestsIsALowerBound() {
        RunResult result = Runs.run(
                        Subject.of(
                                DefaultsTest.valid(
                                        "system: {name: load-balancer, nodes: 3}\nworkload: requests\nduration: 5s\nfaults: [{pause: n1, at: 3s}]"),
                                ""),
                        new Seed(1),
                        RunOptions.DEFAULT)
                .result();
        assertEquals(
                List.of(true, false, false),
                BackendTable.of(result.capacity()).rows().stream()
                        .map(row -> row.get(row.size() - 1).startsWith(">="))
                        .toList());
    }

    /** A check whose stack overflows after some events, whose number differs between JVMs. */
    private record Overflowing(AtomicInteger events) implements Invariant {
        @Override
        public String name() {
            return "overflowing";
        }

        @Override
        public @Nullable String afterEvent(NodeId node, Process process) {
            if (events.decrementAndGet() == 0) {
                throw new StackOverflowError();
            }
            return null;
        }
    }

    @Test
    void stackOverflowInACheckIsInconclusiveAndLeavesTheRunUnchanged() {
        Scenario scenario = DefaultsTest.valid("system: raft-kv\nworkload: register\nduration: 1s");
        List<RunResult> runs = Stream.of(10, 100)
                .map(events -> scenario.withCriteria(
                        List.of(new Check.OnNodes("Overflows.", () -> new Overflowing(new AtomicInteger(events)))),
                        List.of(),
                        List.of()))
                .map(each -> Runs.run(Subject.of(each, ""), new Seed(1), RunOptions.LEAN)
                        .result())
                .toList();
        assertEquals(Verdict.INCONCLUSIVE, runs.get(0).outcome().verdict());
        assertEquals(runs.get(0).extent().digest(), runs.get(1).extent().digest());
    }
}

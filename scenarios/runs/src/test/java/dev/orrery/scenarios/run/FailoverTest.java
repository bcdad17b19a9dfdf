package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which {@code primary-copy} decides a failover, and the writes that it keeps. */
final class FailoverTest {
    private static final long SEED = 1;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "failovers.csv", delimiter = '|')
    void outageAndLostWritesFollowTheMechanism(
            String rule,
            String product,
            int servers,
            @Nullable String options,
            String faults,
            int minSeconds,
            int maxSeconds,
            boolean losesWrites) {
        FinishedRun run = run(
                "{name: failover, system: {like: " + product + ", nodes: " + servers + ", options: {"
                        + Objects.requireNonNullElse(options, "") + "}}, profile: lan, duration: 130s, faults: ["
                        + faults
                        + "], workload: {name: register, clients: 10, rate: 10/s, mix: {write: 1}}}",
                SEED);
        double outage = run.longestOutage(operation -> true, run.warmUp()) / 1e9;

        assertTrue(outage >= minSeconds && outage <= maxSeconds, "seed " + SEED + ": an outage of " + outage + " s");
        assertEquals(losesWrites, run.writesLost().orElseThrow() > 0, "seed " + SEED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover: lease, confirm: all",
                "failover: lease, confirm: standby",
                "failover: monitors, confirm: all"
            })
    void synchronousReplicationLosesNothingUnderRandomFaults(String options) {
        for (long seed = 0; seed < 8; seed++) {
            FinishedRun run = run(
                    "{name: chaos, system: {name: primary-copy, nodes: 3, options: {fencing: true, " + options
                            + "}}, duration: 90s, workload: {name: register, clients: 4, rate: 10/s},"
                            + " checks: [no-confirmed-write-lost], nemesis: {profile: "
                            + (seed % 2 == 0 ? "crashes" : "partitions") + "}}",
                    seed);
            assertEquals(
                    List.of(),
                    run.result().checks().stream()
                            .filter(check -> check.verdict() == Verdict.FAIL)
                            .toList(),
                    "seed " + seed);
        }
    }

    private static FinishedRun run(String text, long seed) {
        ScenarioReader.Reading reading = ScenarioReader.read("test", text);
        return Runs.run(
                Subject.of(Objects.requireNonNull(reading.scenario(), reading::toString), text),
                new Seed(seed),
                RunOptions.LEAN.keepGoing(true));
    }
}

package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.DefaultsTest.run;
import static dev.orrery.scenarios.defaults.DefaultsTest.valid;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The heal, the target {@code leader} and the nemesis do what the scenario says, and stored scenarios keep their runs. */
final class WrittenFaultsTest {
    private static final String RAFT = "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, rate: 5/s}\n";

    /** A store that needs all of its servers, one of which is still down at the heal. */
    private static final String PENDING_RESTART = """
            system: {name: dynamo-kv, nodes: 3, options: {replicas: 3, write-quorum: 3, read-quorum: 1}}
            duration: 15s
            workload: {name: mv-register, rate: 20/s}
            faults: [{kill: {target: n1, restart-after: 3s}, at: 2s}]
            heal: {at: 4s%s}
            """;

    private static final String RARE_FAULTS = RAFT + "duration: 2s\nnemesis: {profile: network, intensity: 50%}\n";

    @Test
    void defaultHealCancelsNoRestart() {
        assertEquals(List.of(), failingSeeds(PENDING_RESTART.formatted("")));
    }

    @Test
    void randomQuorumLeavesAServerDown() {
        assertEquals(List.of(0L, 5L), failingSeeds(PENDING_RESTART.formatted(", core: random-quorum")));
    }

    private static List<Long> failingSeeds(String text) {
        return LongStream.range(0, 6)
                .filter(seed -> run(text, seed).outcome().verdict() == Verdict.FAIL)
                .boxed()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0.1.0, false", "0.6.0, false", "0.7.0+gbfcb1a2, false", "0.8.0, true"})
    void storedScenarioKeepsTheHealOfItsRelease(String version, boolean healsAll) {
        Scenario stored = valid(ReleaseDefaults.mark(RAFT + "heal: 10s", version));
        assertEquals(
                healsAll ? Heal.ALL : List.of(),
                requireNonNull(stored.faults().heal()).core());
    }

    @ParameterizedTest
    @CsvSource({"0.7.0, all", "0.7.0, random-quorum", "0.8.0, all", "0.8.0, random-quorum"})
    void writtenScenarioKeepsItsCore(String version, String core) {
        Scenario stored = valid(ReleaseDefaults.mark(RAFT + "heal: {at: 10s, core: " + core + "}", version));
        assertEquals(
                stored,
                ScenarioReader.read("written", ScenarioWriter.write(stored)).scenario());
    }

    @Test
    void variationsDoNotDependOnTheDefaultCore() {
        String text = RAFT + "duration: 20s\nheal: 10s\n";
        Scenario current = valid(text).withHunt(true);
        Scenario stored = valid(ReleaseDefaults.mark(text, "0.7.0")).withHunt(true);
        for (long seed = 1; seed <= 20; seed++) {
            assertEquals(
                    Variation.of(stored, new Seed(seed)).faults(),
                    Variation.of(current, new Seed(seed)).faults(),
                    "seed " + seed);
        }
    }

    @Test
    void killAtTheEndOfAPartitionHitsTheNewLeader() {
        String text = """
                system: {name: raft-kv, nodes: 5}
                duration: 6s
                workload: {name: register, rate: 20/s}
                faults: [{partition: {target: leader}, at: 2s, for: 3s}, {kill: leader, at: 5s}]
                """;
        for (long seed = 1; seed <= 10; seed++) {
            List<ExecutedPlan.Step> steps = run(text, seed).plan().steps();
            assertFalse(steps.get(1).nodes().equals(steps.get(0).nodes()), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duration: 1s\nnemesis: partitions",
                "duration: 3s\nnemesis: {profile: network, intensity: 1%}",
                "duration: 3s\nnemesis: {profile: clocks, swarm: false, for: 20s}",
                "duration: 3s\nnemesis: {profile: all, intensity: 5%}",
                "duration: 3s\nnemesis: crashes\nheal: {at: 500ms, converge-within: 2s}"
            })
    void nemesisStartsAFaultInEachSeed(String plan) {
        for (long seed = 1; seed <= 100; seed++) {
            assertTrue(hasFault(run(RAFT + plan, seed)), "seed " + seed);
        }
    }

    @Test
    void nemesisWhoseTargetMatchesNoNodeStartsNoFault() {
        assertFalse(hasFault(run(RAFT + "duration: 3s\nnemesis: {profile: crashes, targets: [halted]}", 1)), "seed 1");
    }

    @Test
    void seedsInWhichAFaultTookPlaceKeepTheirRuns() {
        for (long seed = 1; seed <= 100; seed++) {
            RunResult stored = untilTheDuration(ReleaseDefaults.mark(RARE_FAULTS, "0.7.0"), seed);
            if (stored.plan().warnings(FaultWarning.Topic.FAULT).isEmpty()) {
                assertEquals(
                        stored.extent().digest(),
                        untilTheDuration(RARE_FAULTS, seed).extent().digest(),
                        "seed " + seed);
            }
        }
    }

    private static RunResult untilTheDuration(String text, long seed) {
        return Runs.run(Subject.of(DefaultsTest.valid(text), text), new Seed(seed), RunOptions.DEFAULT.runsOn(false))
                .result();
    }

    @Test
    void storedRunsGetNoNewFault() {
        String stored = ReleaseDefaults.mark(RARE_FAULTS, "0.7.0");
        assertEquals(
                50,
                LongStream.rangeClosed(1, 100)
                        .filter(seed -> !hasFault(run(stored, seed)))
                        .count(),
                "seeds 1 to 100 without a fault in 0.7.0");
    }

    private static boolean hasFault(RunResult result) {
        return !result.plan().steps().isEmpty();
    }
}

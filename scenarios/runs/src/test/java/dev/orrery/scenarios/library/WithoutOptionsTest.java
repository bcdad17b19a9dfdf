package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that fail without an option pass with it, so the missing option is the cause. */
@Tag("long")
final class WithoutOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "without/check-quorum, check-quorum, true",
        "without/pre-vote, pre-vote, true",
        "without/pre-vote, leader-stickiness, true",
        "without/snapshots, snapshot-after, 200",
        "without/joint-change, membership, joint",
        "without/learners, learners, true",
        "without/async-storage, async-storage, true",
        "without/batching, max-entries, 64",
        "without/pipelining, max-inflight, 32",
        "without/write-quorum, write-quorum, 2",
        "without/two-phase-commit, commit, two-phase",
        "without/ignoring-removed, ignores-removed, true",
        "incidents/empty-servers, bootstrap, true",
        "incidents/clock-behind, conflicts, client-clock",
        "locks/holder-pauses, checks-lease, true",
        "bugs/raft-reads-locally, mutant, none",
        "bugs/raft-without-sessions, mutant, none",
    })
    void scenarioPassesOnlyWithTheOption(String name, String option, String value) throws IOException {
        Scenario without = read(name, text(name));
        Scenario with = without.withSystem(without.system().with(option, value));
        assertEquals(Set.of(without.expectedFailure().orElseThrow()), failures(without));
        assertEquals(Set.of(), failures(with));
    }

    /** Here, the difference is not an option, but a transfer of leadership before the leader is killed. */
    @Test
    void scenarioPassesIfTheLeaderTransfersLeadershipBeforeItIsKilled() throws IOException {
        String name = "without/transfer-leadership";
        String without = text(name);
        String with = without.replace(
                "  - {kill:", "  - {transfer-leadership: {target: {nodes: [n2]}}, at: 11500ms}\n  - {kill:");
        assertEquals(Set.of("availability"), failures(read(name, without)));
        assertEquals(Set.of(), failures(read(name, with)));
    }

    @Test
    void slowControllerUndoesNothingIfItCompares() throws IOException {
        String name = "without/compare-and-set";
        String without = text(name);
        assertEquals(Set.of("plan-exists"), failures(read(name, without)));
        assertEquals(Set.of(), failures(read(name, without.replace("mix: {", "mix: {cas: 1, "))));
    }

    @Test
    void watcherOfACutOffServerHasNewsOnlyIfItWantsALeader() throws IOException {
        String name = "without/require-leader";
        String without = text(name);
        assertEquals(Set.of("told-in-time"), failures(read(name, without)));
        assertEquals(Set.of(), failures(read(name, without.replace("options: {", "options: {require-leader: true, "))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry: {budget: 10%}", "circuit-breaker: {consecutive-failures: 3, open-for: 1s}"})
    void retryStormEndsOnlyWithALimit(String limit) throws IOException {
        String name = "without/retry-budget";
        String without = text(name);
        String with = without.replace("driver: {", "driver: {" + limit + ", ");
        assertEquals(Set.of("availability"), failures(read(name, without)));
        assertEquals(Set.of(), failures(read(name, with)));
    }

    private static Set<String> failures(Scenario scenario) {
        Seed seed = scenario.seed().orElse(new Seed(1));
        RunResult result = Runs.run(Subject.of(scenario, ScenarioWriter.write(scenario)), seed, RunOptions.LEAN)
                .result();
        return result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .map(check -> check.name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Scenario read(String name, String text) throws IOException {
        Scenario scenario = ScenarioReader.read(name, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                .scenario();
        assertNotNull(scenario);
        return scenario;
    }
}

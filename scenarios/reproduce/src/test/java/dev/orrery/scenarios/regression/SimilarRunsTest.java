package dev.orrery.scenarios.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.regression.CaseReplay.Outcome;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.FailureRate;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The evidence that a saved case needs to count as fixed. All cases come from seed 1. */
@Tag("slow")
final class SimilarRunsTest {
    private static Subject subject(String text) {
        return Subject.of(
                Objects.requireNonNull(ScenarioReader.read("s.yaml", text).scenario()), text);
    }

    private static String saved(String killed) {
        Subject subject = subject("""
        name: ends-in-outage
        system: {name: redlock, servers: 3, options: {delayed-restart: true, mutant: L05}}
        duration: 4s
        workload: {name: critical-section, clients: 3, think: 20ms, options: {length: 200ms}}
        faults: [{kill: {target: KILLED}, at: 1s}]
        checks: [mutual-exclusion]
        """.replace("KILLED", killed));
        return SavedCase.text(
                Shrinker.shrink(subject, new Seed(1), 100, Progress.NONE).orElseThrow());
    }

    /** Removes the bug, and sets an option of the original scenario. */
    private static String fixed(String saved, String option) {
        return saved.replaceFirst("mutant: L05", "mutant: none").replace("mutant: L05", option);
    }

    private static Outcome replay(String text) throws InvalidCaseException {
        return replay(text, 6);
    }

    private static Outcome replay(String text, int runs) throws InvalidCaseException {
        return CaseReplay.of(SavedCase.read("case.yaml", text), runs, Progress.NONE)
                .outcome();
    }

    /** With a ttl of an hour, a restarted store grants no lock for the rest of the run. A quorum of 3 waits for the dead store. */
    @ParameterizedTest
    @CsvSource({
        "majority, mutant: none, FIXED",
        "majority, ttl: 1h, NO_LONGER_APPLIES",
        "n1, mutant: none, FIXED",
        "n1, quorum: 3, NO_LONGER_APPLIES"
    })
    void onlyTheFaultsOfTheScenarioExcuseAStall(String killed, String fix, Outcome expected)
            throws InvalidCaseException {
        assertEquals(expected, replay(fixed(saved(killed), fix)));
    }

    /** An election takes up to a minute, so a few seeds of the original scenario pass, and the others complete no operation. */
    @Test
    void deadSystemIsNotFixed() throws InvalidCaseException {
        String text = """
                # check: linearizable
                # signature: stale-read
                # digest: 0x4E197CABCBEF9252 (98 events, orrery 0.8.0+g42f5b7b)
                name: stale-shrunk
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..60s}}
                seed: 0x1
                duration: 350ms
                workload: {name: register, rate: 100/s, keys: {count: 1}}
                checks: [linearizable]
                # failure rate: 3 of 5 other seeds of the original scenario
                # shrunk from: seed 0x1, case 0x8CB9E9BB938D2353, original 0x91B9DC3CFFA8E9E8
                # | name: stale
                # | system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s..60s}}
                # | duration: 3s
                # | workload: {name: register, rate: 100/s, keys: {count: 2}}
                # | checks: [linearizable]
                """;
        assertEquals(Outcome.NO_LONGER_APPLIES, replay(text, 100));
        assertEquals(Outcome.FIXED, replay(text.replace("1s..60s", "150ms..300ms"), 20));
    }

    @Test
    void caseRecordsHowOftenOtherSeedsFail() {
        assertEquals(new FailureRate(3, 3), Origin.in(saved("n1")).orElseThrow().rate());
    }

    @ParameterizedTest
    @CsvSource({"3 of 3, FIXED", "3 of 4, WEAK_EVIDENCE", "0 of 2000, WEAK_EVIDENCE", "0 of 0, WEAK_EVIDENCE"})
    void sixSeedsShowOnlyTheFixOfAFrequentFailure(String rate, Outcome expected) throws InvalidCaseException {
        assertEquals(expected, replay(fixed(saved("n1"), "mutant: none").replace("3 of 3", rate)));
    }

    @ParameterizedTest
    @CsvSource({"FIXED, PASS", "WEAK_EVIDENCE, INCONCLUSIVE", "NO_LONGER_APPLIES, INCONCLUSIVE", "STILL_FAILS, FAIL"})
    void onlyAFixPasses(Outcome outcome, Verdict expected) {
        assertEquals(expected, outcome.verdict());
    }

    /** (70 / (70 + 121)) ^ 3 is just below 5%. */
    @Test
    void rareFailureGetsMoreSeeds() {
        Subject saved = subject(fixed(saved("n1"), "mutant: none").replace("3 of 3", "3 of 70"));
        FinishedRun passing =
                Runs.run(subject(Origin.in(saved.text()).orElseThrow().text()), new Seed(1), RunOptions.LEAN);
        List<Seed> seeds = new ArrayList<>();
        SimilarRuns.Runner counting = (text, seed) -> {
            seeds.add(seed);
            return passing;
        };
        CaseReplay.ofPassed(saved, passing, new SimilarRuns("", null, counting, Progress.NONE));
        assertEquals(SimilarRuns.DEFAULT_RUNS + 121, seeds.size());
    }

    @Test
    void commentOfAnOperationIsNotAFix() {
        assertTrue(Origin.in(saved("n1").replace("ms acquire", "ms lock"))
                .orElseThrow()
                .isCurrent());
    }

    @ParameterizedTest
    @CsvSource({"mutant: none, true", "quorum: 3, false"})
    void moreSeedsAreAdvisedOnlyIfTheyCanShowAFix(String fix, boolean isAdvised) throws InvalidCaseException {
        SavedCase saved = SavedCase.read("case.yaml", fixed(saved("n1"), fix).replace("3 of 3", "3 of 70"));
        assertEquals(isAdvised, CaseReplay.of(saved, 6, Progress.NONE).reason().contains("--similar"));
    }
}

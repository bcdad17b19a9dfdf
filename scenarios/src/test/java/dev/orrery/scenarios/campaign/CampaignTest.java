package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Short campaigns find each planted bug, and nothing without one. */
@Tag("long")
final class CampaignTest {
    /** 3,200 runs of the scenarios as they are written, and as many variations. */
    private static final long RUNS = 6_400;

    private static final Campaign.RunRange FIRST_ROUNDS = new Campaign.RunRange(0, RUNS);
    private static final int JOBS = 2;

    static Stream<Arguments> mutants() {
        return Stream.of(MutantFamily.values())
                .flatMap(family -> family.codes().stream().map(code -> Arguments.of(family, code)));
    }

    /** The recorded run is tried first: if it still fails, the campaign finds the bug with it at the latest. */
    @ParameterizedTest
    @MethodSource("mutants")
    void plantedBugIsFoundInTheFirstRounds(MutantFamily family, String code, TestReporter reporter) {
        if (FirstFinds.of(code).filter(find -> find.isAmong(family, RUNS)).stream()
                .anyMatch(FirstFinds.Find::showsBug)) {
            return;
        }
        CampaignResult result = run(family, code, FIRST_ROUNDS, JOBS, Progress.NONE);
        CampaignResult.Failure failure = result.failure();
        assertNotNull(failure, () -> code + " was not found in " + result.runs() + " runs");
        assertEquals(0, result.unconfirmed(), () -> String.valueOf(result.firstUnconfirmed()));
        reporter.publishEntry(
                "a line for " + FirstFinds.RECORD,
                code + " " + failure.profile() + " " + failure.seed().brief() + (failure.varied() ? " variation" : ""));
    }

    @ParameterizedTest
    @MethodSource("families")
    void algorithmWithoutPlantedBugPasses(MutantFamily family) {
        CampaignResult result = run(family, Mutants.NONE, new Campaign.RunRange(0, 40), JOBS, Progress.NONE);
        assertNull(result.failure());
        assertTrue(result.complete());
        assertEquals(40, result.runs());
    }

    static MutantFamily[] families() {
        return MutantFamily.values();
    }

    @Test
    void resultDoesNotDependOnTheNumberOfThreads() {
        assertEquals(
                run(MutantFamily.RAFT, "R04", FIRST_ROUNDS, 1, Progress.NONE),
                run(MutantFamily.RAFT, "R04", FIRST_ROUNDS, 3, Progress.NONE));
    }

    @Test
    void failedRunCanBeRepeatedFromItsScenario() {
        CampaignResult.Failure failure = run(MutantFamily.PAXOS, "P03", FIRST_ROUNDS, JOBS, Progress.NONE)
                .failure();
        assertNotNull(failure);
        assertTrue(failure.asScenario().contains("mutant: P03"), failure::asScenario);
        assertEquals(
                failure.signature(),
                Signature.of(Runs.run(failure.subject(), failure.seed(), RunOptions.DEFAULT)
                                .result())
                        .orElseThrow());
    }

    @Test
    void campaignCanBeResumedAfterAnInterruption() {
        CampaignResult whole = run(MutantFamily.PAXOS, "P03", FIRST_ROUNDS, JOBS, Progress.NONE);
        long done = whole.runs() / 2;
        CampaignResult rest =
                run(MutantFamily.PAXOS, "P03", new Campaign.RunRange(done, RUNS - done), JOBS, Progress.NONE);
        assertEquals(whole.runs() - done, rest.runs());
        assertEquals(whole.failure(), rest.failure());
    }

    @Test
    void cancelledCampaignIsIncomplete() {
        Progress cancelled = Progress.NONE.cancelledWhen(() -> true);

        assertFalse(run(MutantFamily.RAFT, Mutants.NONE, FIRST_ROUNDS, JOBS, cancelled)
                .complete());
    }

    private static CampaignResult run(
            MutantFamily family, String mutant, Campaign.RunRange range, int jobs, Progress progress) {
        return Campaign.run(Campaign.scenarios(family, mutant), Search.MIXED, mutant, range, jobs, progress);
    }
}

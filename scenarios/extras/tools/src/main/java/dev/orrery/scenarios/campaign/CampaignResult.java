package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.coverage.Holes;
import dev.orrery.scenarios.coverage.Holes.Hole;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a campaign.
 *
 * @param mutant the code of the planted bug, or {@code none}
 * @param failure the first run that failed only with the planted bug or, for {@code none}, the first run that failed; null if none did
 * @param unconfirmed the number of runs that failed both with and without the planted bug
 * @param firstUnconfirmed the first of these runs; null if there is none
 * @param runs the number of runs, including the failed one
 * @param inconclusive the number of runs without a verdict
 * @param events the number of simulated events in all runs
 * @param coverage what the runs have tried
 * @param complete whether the campaign ended with a failure or after all requested runs, and was not interrupted
 */
public record CampaignResult(
        String mutant,
        @Nullable Failure failure,
        long unconfirmed,
        @Nullable Failure firstUnconfirmed,
        long runs,
        long inconclusive,
        long events,
        Coverage coverage,
        boolean complete) {

    /** The virtual time of a run for the times in proposed faults, in nanoseconds: a typical one of the campaigns. */
    private static final long VIRTUAL_NANOS = 3_000_000_000L;

    /** Returns what no run has tried, the most useful first. */
    public List<Hole> holes() {
        return Holes.of(coverage, VIRTUAL_NANOS);
    }

    /**
     * A failed run.
     *
     * @param profile the name of the scenario in the library
     * @param varied whether the run was a variation of that scenario
     * @param subject the scenario or its variation, with the planted bug
     * @param seed the seed of the run
     * @param signature the kind of failure
     * @param message the message of the check
     */
    public record Failure(
            String profile, boolean varied, Subject subject, Seed seed, Signature signature, String message) {

        /** Returns the text of a scenario, with the seed, that repeats the run. */
        public String asScenario() {
            return "# from " + (varied ? "a variation of " : "") + profile + '\n'
                    + ScenarioWriter.write(subject.scenario().withSeed(seed));
        }

        /** Returns this run without the planted bug. */
        public Failure withoutBug() {
            return new Failure(
                    profile, varied, Campaign.subject(subject.scenario(), Mutants.NONE), seed, signature, message);
        }
    }
}

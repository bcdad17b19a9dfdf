package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.SeedRange;
import java.util.List;

/**
 * The inputs that determine a sweep, and the part of it to run.
 *
 * @param scenario the name of the scenario's folder: its own, with its folder if it is a bundled one, and that of a variant
 * @param overrides the values that were set in the scenario's file, such as {@code system.nodes=3}
 * @param expect the check that the scenario expects to fail, or {@code pass}
 * @param goals events that must occur in at least one run
 * @param seeds all seeds of the sweep
 * @param part the number of the part, from 1
 * @param of the number of parts, at least 1
 */
public record SweepPlan(
        String scenario,
        List<String> overrides,
        Fingerprint inputs,
        String expect,
        List<String> goals,
        SeedRange seeds,
        int part,
        int of) {

    /** Copies the lists. */
    public SweepPlan {
        overrides = List.copyOf(overrides);
        goals = List.copyOf(goals);
    }

    /** Returns the plan for a whole sweep with this version. Its files go to the directory with the given name. */
    public static SweepPlan of(String name, Subject subject, SeedRange seeds) {
        return new SweepPlan(
                name,
                subject.overrides().shown(),
                Fingerprint.of(subject),
                subject.scenario().expectedFailure().orElse(RunOutcome.PASS),
                subject.scenario().goals(),
                seeds,
                1,
                1);
    }

    /** Returns the seeds of this part. */
    public SeedRange range() {
        return seeds.part(part, of);
    }

    /** Returns whether the sweep is not divided. */
    public boolean isWhole() {
        return of == 1;
    }

    /** Returns the plan of the whole sweep. */
    public SweepPlan whole() {
        return part(1, 1);
    }

    /**
     * Returns the plan of a part of this sweep.
     *
     * @param which the number of the part, from 1
     * @param ofHowMany the number of parts
     */
    public SweepPlan part(int which, int ofHowMany) {
        return new SweepPlan(scenario, overrides, inputs, expect, goals, seeds, which, ofHowMany);
    }
}

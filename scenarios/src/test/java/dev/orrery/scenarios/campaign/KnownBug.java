package dev.orrery.scenarios.campaign;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Progress;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.trace.TraceStep;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * A saved case of a bug whose fix is known.
 *
 * @param text the case's file
 * @param catalog the systems with the bug
 */
record KnownBug(String name, String text, Catalog catalog) {
    SavedCase withBug() throws InvalidCaseException {
        return read(text, catalog);
    }

    /** Returns the case on the correct algorithm. Its file stays the same, as it does when you fix your own code. */
    SavedCase fixed() throws InvalidCaseException {
        SystemProvider correct = Catalog.onClassPath()
                .systems()
                .get(scenario(withBug()).system().provider().name());
        return with(HarmlessEdit.withoutPlantedBug(Objects.requireNonNull(correct)), Catalog.onClassPath());
    }

    SavedCase after(HarmlessEdit edit) throws InvalidCaseException {
        return with(edit.applyTo(scenario(withBug()).system().provider()), catalog);
    }

    private SavedCase with(SystemProvider system, Catalog others) throws InvalidCaseException {
        return read(text, others.with(system));
    }

    private SavedCase read(String file, Catalog systems) throws InvalidCaseException {
        SavedCase saved = SavedCase.read(name, file);
        Scenario scenario = Objects.requireNonNull(
                ScenarioReader.read(name, file, Overrides.NONE, systems).scenario());
        return new SavedCase(
                Subject.of(scenario, file),
                "",
                saved.seed(),
                saved.signature(),
                saved.digest(),
                saved.version(),
                saved.story());
    }

    static Scenario scenario(SavedCase saved) {
        return Objects.requireNonNull(saved.subject()).scenario();
    }

    /** The best step that an explanation shows. */
    enum Shown {
        /** One of {@link #faultySteps}. */
        FIRST_OR_DECISIVE,
        /** Another step that the correct code would handle differently, such as a later repetition. */
        OTHER_FAULTY,
        NONE
    }

    Shown shown() throws InvalidCaseException {
        SavedCase saved = withBug();
        Timeline timeline = Timeline.of(
                Objects.requireNonNull(saved.subject()),
                saved.seed(),
                saved.signature().check(),
                Progress.NONE);
        List<Long> steps = timeline.key().stream()
                .filter(step -> !step.node().isEmpty())
                .map(TraceStep::number)
                .toList();
        if (!Collections.disjoint(steps, faultySteps())) {
            return Shown.FIRST_OR_DECISIVE;
        }
        FinishedRun failing = run(saved, Long.MAX_VALUE);
        return steps.stream().anyMatch(step -> firstDifference(failing, run(saved, step)) == step)
                ? Shown.OTHER_FAULTY
                : Shown.NONE;
    }

    /**
     * Returns the first step that the bug changes, and the decisive step: the first that changes if a planted bug is switched off at the
     * last moment that still prevents the failure.
     */
    List<Long> faultySteps() throws InvalidCaseException {
        SavedCase saved = withBug();
        FinishedRun failing = run(saved, Long.MAX_VALUE);
        long first = firstDifference(failing, run(fixed(), Long.MAX_VALUE));
        long prevents = 0;
        long fails = failing.result().extent().events() + 2;
        while (fails - prevents > 1) {
            long middle = (prevents + fails) / 2;
            if (Signature.fails(run(saved, middle).result(), saved.signature().check())) {
                fails = middle;
            } else {
                prevents = middle;
            }
        }
        return List.of(first, prevents == 0 ? first : firstDifference(failing, run(saved, prevents)));
    }

    private static FinishedRun run(SavedCase saved, long correctFrom) {
        Observer switching = new Observer() {
            @Override
            public void enters(Simulation simulation) {
                simulation.onSteps((step, node) -> EditedAlgorithms.PLANTED.set(step < correctFrom));
            }
        };
        try {
            return Runs.run(
                    Objects.requireNonNull(saved.subject()),
                    saved.seed(),
                    RunOptions.LEAN.recording(new Recording.Last(1 << 21, true)).observer(switching));
        } finally {
            EditedAlgorithms.PLANTED.remove();
        }
    }

    private static long firstDifference(FinishedRun failing, FinishedRun other) {
        List<TraceStep> steps = failing.trace().steps();
        int index = Arrays.mismatch(steps.toArray(), other.trace().steps().toArray());
        return index < 0 || index == steps.size() ? -1 : steps.get(index).number();
    }
}

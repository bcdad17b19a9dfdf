package dev.orrery.scenarios.campaign;

import com.example.replicated.QuorumStore;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explain.SuspectLines;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.FieldState;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Progress;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.trace.TraceStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A saved case of a bug whose fix is known.
 *
 * @param text the case's file
 * @param catalog the systems with the bug
 * @param switchable the same systems, in which {@link EditedAlgorithms#PLANTED} switches the bug off
 */
record KnownBug(String name, String text, Catalog catalog, Catalog switchable) {
    /** For each edit, its case and a file with four lines: the class, the old text, the new text and a description. */
    static final Path EDITS = Path.of("src/test/resources/dev/orrery/scenarios/campaign/edits");

    /** Returns a planted bug, whose case is in a file. */
    static KnownBug planted(String code, Path file) throws IOException {
        Catalog systems = EditedAlgorithms.catalog(new EditedAlgorithms(file.resolveSibling("no-classes")));
        return new KnownBug(code, Files.readString(file), Catalog.onClassPath(), systems);
    }

    /** Compiles an edit of the source into a directory. The product sees it without a switch. */
    static KnownBug edited(String code, Path directory) throws IOException {
        List<String> edit = Files.readAllLines(EDITS.resolve(code + ".txt"));
        String before = edit.get(1);
        String after = edit.get(2);
        String isPlanted = EditedAlgorithms.class.getName() + ".isPlanted()";
        String either = before.endsWith(";")
                ? "if (%s) { %s } else { %s }".formatted(isPlanted, after, before)
                : "(%s ? (%s) : (%s))".formatted(isPlanted, after, before);
        return new KnownBug(
                code,
                Files.readString(EDITS.resolve(code + ".yaml")),
                EditedAlgorithms.catalog(EditedAlgorithms.compile(edit.get(0), before, after, directory.resolve(code))),
                EditedAlgorithms.catalog(EditedAlgorithms.compile(
                        edit.get(0), before, either, directory.resolve(code + "-switchable"))));
    }

    SavedCase withBug() throws InvalidCaseException {
        return read(text, catalog);
    }

    /** Returns the case on the correct algorithm. Its file stays the same, as it does when you fix your own code. */
    SavedCase fixed() throws InvalidCaseException {
        SystemProvider correct = Objects.requireNonNull(Catalog.onClassPath()
                .with(new QuorumStore())
                .systems()
                .get(scenario(withBug()).system().provider().name()));
        boolean hasPlantedBugs =
                correct.options().stream().anyMatch(option -> option.name().equals("mutant"));
        return with(hasPlantedBugs ? HarmlessEdit.withoutPlantedBug(correct) : correct, Catalog.onClassPath());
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
                scenario.seed().orElseThrow(),
                saved.signature(),
                saved.digest(),
                saved.version(),
                saved.story());
    }

    static Scenario scenario(SavedCase saved) {
        return Objects.requireNonNull(saved.subject()).scenario();
    }

    /** Returns the steps that {@code explain} shows. */
    Timeline timeline() throws InvalidCaseException {
        SavedCase saved = withBug();
        Subject subject = Objects.requireNonNull(saved.subject());
        String check = saved.signature().check();
        Class<?> system = subject.scenario().system().provider().getClass();
        SuspectLines lines =
                SuspectLines.of(subject, saved.seed(), check, system, EditedAlgorithms::catalog, Progress.NONE);
        return Timeline.of(subject, saved.seed(), check, lines, Progress.NONE);
    }

    /** Returns the steps in which the bug changes what a node does. Each is the first that differs if the bug is switched off after the previous one. */
    List<Long> faultySteps() throws InvalidCaseException {
        SavedCase saved = read(text, switchable);
        FinishedRun failing = run(saved, Long.MAX_VALUE);
        List<Long> faulty = new ArrayList<>();
        long correctFrom = 0;
        while (true) {
            long step = firstDifference(failing, run(saved, correctFrom));
            if (step < correctFrom) {
                return faulty;
            }
            faulty.add(step);
            correctFrom = step + 1;
        }
    }

    private static FinishedRun run(SavedCase saved, long correctFrom) {
        Observer switching = new Observer() {
            @Override
            public void enters(Simulation simulation) {
                simulation.recordSteps(FieldState.inspecting());
                simulation.onSteps((step, node) -> EditedAlgorithms.PLANTED.set(step < correctFrom));
            }
        };
        EditedAlgorithms.PLANTED.set(correctFrom > 0);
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

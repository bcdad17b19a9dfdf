package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.coverage.ClassFile;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceStep;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that led to a violation.
 *
 * @param all the recorded steps up to the violation
 * @param rows the steps that are most likely to explain it, each perhaps with its continuation
 * @param lines the comparison with similar runs; null if there was none
 * @param suspects the steps that are most likely faulty, the likeliest first; empty without that comparison
 * @param stall the stall; null unless a liveness check failed
 * @param focus the keys and values that the violation is about
 * @param from the virtual time in nanoseconds before which no steps were kept; 0 if all were
 */
public record Timeline(
        List<TraceStep> all,
        List<List<TraceStep>> rows,
        @Nullable SuspectLines lines,
        List<Suspect> suspects,
        @Nullable Stall stall,
        Focus focus,
        long from) {
    private static final int KEY_STEPS = 28;
    private static final int MAX_OPERATIONS = 5;

    /** The maximum width of a line in columns, which leaves room for indentation. */
    public static final int WIDTH = 106;

    /** Runs a failing scenario, and returns its timeline. */
    public static Timeline of(
            Subject subject, Seed seed, String check, @Nullable SuspectLines lines, Progress progress) {
        FinishedRun run = ExplainedRun.record(subject, seed, RunOptions.LEAN.progress(progress), (trace, event) -> {});
        return of(run.trace(), subject.scenario(), run.result(), check, lines, Progress.NONE);
    }

    static Timeline of(
            Trace trace,
            Scenario scenario,
            RunResult result,
            String check,
            @Nullable SuspectLines lines,
            Progress progress) {
        List<TraceStep> all = trace.steps();
        List<TraceStep> steps = cancellable(all, progress);

        Optional<CheckVerdict> verdict = result.checks().stream()
                .filter(each -> each.name().equals(check))
                .findFirst();
        String message = verdict.map(CheckVerdict::brief).orElse("");
        Focus focus = new Focus(steps, message, calls(scenario, check));
        Optional<Stall> stall = verdict.filter(_ -> Deadlines.isLiveness(scenario, check))
                .flatMap(
                        failed -> Stall.of(trace, steps, failed, result.system().clients()));
        Map<Long, Suspect.Part> evidence = stall.map(Timeline::evidence).orElseGet(() -> evidence(steps, verdict));
        KeySteps selection = new KeySteps(
                steps,
                focus,
                step -> evidence.containsKey(step.number()) && !step.node().isEmpty(),
                message);
        List<Suspect> suspects = lines == null ? List.of() : Suspect.among(steps, evidence, selection, lines);
        List<List<TraceStep>> rows =
                selection.select(KEY_STEPS, suspects.stream().map(Suspect::step).toList());
        return new Timeline(all, rows, lines, suspects, stall.orElse(null), focus, trace.from());
    }

    /** Returns a view that throws once the progress is cancelled, because the passes over a long run take seconds. */
    private static List<TraceStep> cancellable(List<TraceStep> steps, Progress progress) {
        return new AbstractList<>() {
            @Override
            public TraceStep get(int index) {
                ExplainedRun.requireNotCancelled(progress);
                return steps.get(index);
            }

            @Override
            public int size() {
                return steps.size();
            }
        };
    }

    /** Returns the steps that show a violation, by their numbers. */
    private static Map<Long, Suspect.Part> evidence(List<TraceStep> steps, Optional<CheckVerdict> verdict) {
        Map<Long, Suspect.Part> evidence = new HashMap<>();
        Map<Integer, Long> lastSteps = new HashMap<>();
        steps.forEach(step -> step.operations().forEach(operation -> lastSteps.put(operation, step.number())));
        verdict.map(CheckVerdict::operations).orElse(List.of()).stream()
                .limit(MAX_OPERATIONS)
                .forEach(operation -> evidence.put(lastSteps.getOrDefault(operation, 0L), Suspect.Part.OPERATION));
        evidence.put(
                verdict.map(CheckVerdict::step)
                        .orElse(steps.isEmpty() ? 0 : steps.getLast().number()),
                Suspect.Part.VIOLATION);
        return evidence;
    }

    /** Returns the steps that show a stall. The step in which its deadline passes shows nothing. */
    private static Map<Long, Suspect.Part> evidence(Stall stall) {
        Map<Long, Suspect.Part> evidence = new HashMap<>();
        stall.messages().forEach(step -> evidence.put(step.number(), Suspect.Part.REPEATS));
        evidence.put(stall.progress().number(), Suspect.Part.LAST_PROGRESS);
        return evidence;
    }

    /** Returns the names of the methods and fields that an invariant uses, such as {@code commitIndex}. */
    private static List<String> calls(Scenario scenario, String name) {
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnNodes invariant && check.name().equals(name)) {
                Class<?> type = invariant.make().get().getClass();
                ClassFile code = ClassFile.of(type.getName(), type.getClassLoader());
                return Stream.concat(code.calls().stream(), code.fields().stream())
                        .filter(call -> !call.startsWith("java."))
                        .map(call -> call.substring(call.lastIndexOf('.') + 1))
                        .toList();
            }
        }
        return List.of();
    }

    /** Returns the key steps in the order of the run. */
    public List<TraceStep> key() {
        return rows.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(TraceStep::number))
                .toList();
    }

    /** Returns the suspects, the stall and the key steps in up to {@link #WIDTH} columns. */
    public List<String> text() {
        return new TimelineText(this, WIDTH).lines();
    }
}

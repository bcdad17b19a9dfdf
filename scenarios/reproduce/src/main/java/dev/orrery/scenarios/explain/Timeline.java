package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.coverage.ClassFile;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceStep;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that led to a violation.
 *
 * @param all the recorded steps up to the violation
 * @param rows the steps that are most likely to explain it, each perhaps with its continuation
 * @param suspects the suspect lines; null if they were not looked for
 * @param focus the keys and values that the violation is about
 * @param from the virtual time in nanoseconds before which no steps were kept; 0 if all were
 */
public record Timeline(
        List<TraceStep> all,
        List<List<TraceStep>> rows,
        @Nullable SuspectLines suspects,
        Focus focus,
        long from) {
    private static final int KEY_STEPS = 28;
    private static final int MAX_OPERATIONS = 5;
    private static final int MAX_CONSEQUENCES = 10;

    /** The maximum width of a line in columns, which leaves room for indentation. */
    public static final int WIDTH = 106;

    /** Runs a failing scenario, and returns its timeline. */
    public static Timeline of(Subject subject, Seed seed, String check, Progress progress) {
        FinishedRun run = ExplainedRun.record(subject, seed, RunOptions.LEAN.progress(progress), (trace, event) -> {});
        return of(run.trace(), subject.scenario(), run.result(), check, null, Progress.NONE);
    }

    static Timeline of(
            Trace trace,
            Scenario scenario,
            RunResult result,
            String check,
            @Nullable SuspectLines suspects,
            Progress progress) {
        List<TraceStep> all = trace.steps();
        List<TraceStep> steps = cancellable(all, progress);

        Optional<CheckVerdict> verdict = result.checks().stream()
                .filter(each -> each.name().equals(check))
                .findFirst();
        String message = verdict.map(CheckVerdict::brief).orElse("");
        Focus focus = new Focus(steps, message, calls(scenario, check));
        Set<Long> evidence = evidence(steps, verdict);
        KeySteps selection = new KeySteps(
                steps,
                focus,
                step -> evidence.contains(step.number()) && !step.node().isEmpty(),
                message);
        return new Timeline(all, selection.select(KEY_STEPS), suspects, focus, trace.from());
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

    /** Returns the numbers of the steps that show the violation. */
    private static Set<Long> evidence(List<TraceStep> steps, Optional<CheckVerdict> verdict) {
        List<Integer> operations = verdict.map(CheckVerdict::operations).orElse(List.of());
        Set<Long> evidence = new HashSet<>();
        evidence.add(verdict.map(CheckVerdict::step)
                .orElse(steps.isEmpty() ? 0 : steps.get(steps.size() - 1).number()));
        Map<Integer, Long> lastSteps = new HashMap<>();
        steps.forEach(step -> step.operations().forEach(operation -> lastSteps.put(operation, step.number())));
        operations.stream()
                .limit(MAX_OPERATIONS)
                .forEach(operation -> evidence.add(lastSteps.getOrDefault(operation, 0L)));
        if (!operations.isEmpty() && verdict.orElseThrow().name().equals(StandingCheck.AVAILABILITY.text())) {
            evidence.addAll(consequences(steps, operations.get(0)));
        }
        return evidence;
    }

    /** Returns the numbers of the first steps that an operation caused. No chain of messages leads back to them from its timeout. */
    private static List<Long> consequences(List<TraceStep> steps, int operation) {
        List<Integer> caused = new ArrayList<>();
        for (int i = 0; i < steps.size() && caused.size() < MAX_CONSEQUENCES; i++) {
            TraceStep step = steps.get(i);
            if (caused.isEmpty() ? step.operations().contains(operation) : caused.contains(step.cause())) {
                caused.add(i);
            }
        }
        return caused.stream().map(i -> steps.get(i).number()).toList();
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

    /** Returns the abbreviated key steps in up to {@link #WIDTH} columns, or one line for each step with every value in full. */
    public List<String> lines(boolean isComplete) {
        return isComplete
                ? withGap(all.stream()
                        .map(step -> margin(step) + (step.node() + " " + String.join("; ", step.phrases())).strip()))
                : lines(WIDTH);
    }

    /** Returns the abbreviated key steps in up to the given number of columns. */
    public List<String> lines(int width) {
        StepText text = new StepText(this);
        return withGap(rows.stream()
                .flatMap(row ->
                        StepText.wrap(
                                margin(row.get(0)),
                                text.phrases(row, width - margin(row.get(0)).length()),
                                width)
                                .stream()));
    }

    private List<String> withGap(Stream<String> steps) {
        String gap = "(the run is too long to show its steps before " + Durations.brief(from) + ")";
        return Stream.concat(Stream.of(gap).filter(line -> from > 0), steps).toList();
    }

    private String margin(TraceStep step) {
        int width = Long.toString(all.get(all.size() - 1).number()).length();
        return String.format(
                Locale.ROOT,
                "%" + width + "s %7s  ",
                step.node().isEmpty() ? "" : step.number(),
                Durations.brief(step.at()));
    }
}

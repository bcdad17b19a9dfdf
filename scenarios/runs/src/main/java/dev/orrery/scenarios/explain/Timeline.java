package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.coverage.ClassFile;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Recording;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that led to a violation.
 *
 * @param all the recorded steps up to the violation
 * @param rows the steps that are most likely to explain it, each perhaps with its continuation
 * @param suspects the suspect lines; null if they were not looked for
 */
public record Timeline(
        List<TraceStep> all,
        List<List<TraceStep>> rows,
        @Nullable SuspectLines suspects) {
    /** The recording that a timeline needs. */
    static final Recording RECORDING = new Recording.Last(1 << 21, true);

    private static final int KEY_STEPS = 28;
    private static final int MAX_OPERATIONS = 5;

    private static final int MAX_PHRASE = 200;
    private static final int MAX_PHRASES = 14;
    private static final Pattern RECEIVED = Pattern.compile("receives ([^\"\\s]+)( .*) from \\S+");

    /**
     * Runs a failing scenario, and returns its timeline.
     *
     * @param progress may cancel the search for suspect lines
     */
    @SuppressWarnings("UnnecessaryMethodReference") // The first run reports progress, but cannot be cancelled.
    public static Timeline of(Subject subject, Seed seed, String check, SystemCode code, Progress progress) {
        FinishedRun run =
                Runs.run(subject, seed, RunOptions.LEAN.recording(RECORDING).progress(progress::report));
        RunVariations variations = new RunVariations(check, seed, progress);
        return of(
                run.trace(),
                subject.scenario(),
                run.result(),
                check,
                variations.within("suspect lines", () -> SuspectLines.of(run, code, variations)));
    }

    static Timeline of(
            Trace trace, Scenario scenario, RunResult result, String check, @Nullable SuspectLines suspects) {
        List<TraceStep> steps = trace.steps();
        Set<Long> suspected = suspects == null
                ? Set.of()
                : suspects.best().stream().map(SuspectLines.Suspect::step).collect(Collectors.toSet());
        return new Timeline(steps, selection(steps, scenario, result, check).select(KEY_STEPS, suspected), suspects);
    }

    private static KeySteps selection(List<TraceStep> steps, Scenario scenario, RunResult result, String check) {
        Optional<CheckVerdict> verdict = result.checks().stream()
                .filter(each -> each.name().equals(check))
                .findFirst();
        List<Integer> operations = verdict.map(CheckVerdict::operations).orElse(List.of());
        Set<Long> evidence = new HashSet<>();
        evidence.add(verdict.map(CheckVerdict::step)
                .orElse(steps.isEmpty() ? 0 : steps.get(steps.size() - 1).number()));
        Map<Integer, Long> lastSteps = new HashMap<>();
        steps.forEach(step -> step.operations().forEach(operation -> lastSteps.put(operation, step.number())));
        operations.stream()
                .limit(MAX_OPERATIONS)
                .forEach(operation -> evidence.add(lastSteps.getOrDefault(operation, 0L)));
        String message = verdict.map(CheckVerdict::brief).orElse("");
        // Roles decide what a node does with every message, so they matter to any check.
        Set<String> checked = new HashSet<>(words("role " + message));
        checked.addAll(wordsInCode(scenario, check));
        Map<String, Boolean> isChecked = new HashMap<>();
        return new KeySteps(
                steps,
                change -> isChecked.computeIfAbsent(change.name(), name -> !Collections.disjoint(words(name), checked)),
                step -> evidence.contains(step.number()) && !step.node().isEmpty(),
                message);
    }

    /** Splits text into lower-case words, also within names such as {@code lastLogIndex}. */
    private static List<String> words(String text) {
        return Stream.of(text.split("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})", -1))
                .filter(word -> word.length() > 2)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the words in the names of the methods that an invariant calls, such as {@code commit} and {@code index}. */
    private static List<String> wordsInCode(Scenario scenario, String name) {
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnNodes invariant && check.name().equals(name)) {
                Class<?> type = invariant.make().get().getClass();
                return ClassFile.of(type.getName(), type.getClassLoader()).calls().stream()
                        .filter(call -> !call.startsWith("java."))
                        .flatMap(call -> words(call.substring(call.lastIndexOf('.'))).stream())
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

    /** Returns a line for each key step or, with every value in full, for each step. */
    public List<String> lines(boolean isComplete) {
        if (isComplete) {
            return all.stream()
                    .map(step -> line(step, String.join("; ", step.phrases())))
                    .toList();
        }
        List<String> lines = new ArrayList<>();
        for (List<TraceStep> row : rows) {
            StringBuilder text = new StringBuilder(brief(row.get(0)));
            row.stream()
                    .skip(1)
                    .forEach(later -> text.append(". Step ")
                            .append(later.number())
                            .append(": ")
                            .append(brief(later)));
            lines.add(line(row.get(0), text.toString()));
        }
        return lines;
    }

    private String line(TraceStep step, String text) {
        int width = Long.toString(all.get(all.size() - 1).number()).length();
        return String.format(
                Locale.ROOT,
                "%" + width + "s %7s  %s",
                step.node().isEmpty() ? "" : step.number(),
                Durations.brief(step.at()),
                (step.node() + " " + text).strip());
    }

    /** Describes a step without the middle of long values and lists, and without the contents of messages that a key step receives. */
    String brief(TraceStep step) {
        List<String> phrases = new ArrayList<>(step.phrases());
        for (TraceStep receiver : key()) {
            Matcher message = RECEIVED.matcher(receiver.trigger());
            if (message.matches()
                    && receiver.cause() >= 0
                    && all.get(receiver.cause()).number() == step.number()) {
                phrases.replaceAll(phrase -> phrase.replace(
                        "sends " + message.group(1) + message.group(2) + " to ", "sends " + message.group(1) + " to "));
            }
        }
        if (phrases.size() > MAX_PHRASES) {
            List<String> omitted = phrases.subList(MAX_PHRASES / 2, phrases.size() - MAX_PHRASES / 2 + 1);
            String summary = "… " + omitted.size() + " more";
            omitted.clear();
            omitted.add(summary);
        }
        phrases.replaceAll(phrase ->
                Stream.of(phrase.split(" → ", 2)).map(Timeline::shortened).collect(Collectors.joining(" → ")));
        return String.join("; ", phrases);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_PHRASE
                ? text
                : text.substring(0, MAX_PHRASE * 2 / 3) + "…" + text.substring(text.length() - MAX_PHRASE / 3);
    }

    /** Returns the last recorded step of a node up to a step number. A step without any effect is not recorded. */
    Optional<TraceStep> upTo(long number) {
        return all.stream()
                .filter(step -> step.number() <= number && !step.node().isEmpty())
                .reduce((earlier, later) -> later);
    }
}

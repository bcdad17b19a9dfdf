package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The properties by which a step is ranked, apart from its position in the run.
 *
 * @param shape the step's text without numbers and lists, which is the same for all heartbeats
 * @param numbers the numbers in the step's text, such as IDs, indices and values
 * @param changesNode whether the step changes its node's state or disk
 * @param isSetback whether a value goes back although it usually grows, as terms, versions and indices do, or the step acts on a
 *     message with such a value that its node has already replaced
 */
record StepTraits(String shape, Set<String> numbers, boolean changesNode, boolean isSetback) {
    private static final Pattern NUMBER = Pattern.compile("\\d(?<!\\w\\d)\\d{0,17}");
    private static final Pattern FIELD = Pattern.compile("\\b\\w++: \\d++");
    private static final Pattern VALUES = Pattern.compile("\\[[^]]*+]|0x\\p{XDigit}++|-?\\d++");

    /** Returns the traits of each step of a run. */
    static List<StepTraits> of(List<TraceStep> steps) {
        Map<String, Integer> trends = new HashMap<>();
        Set<String> falling = new HashSet<>();
        for (TraceStep step : steps) {
            for (Change change : step.changes()) {
                int direction = direction(change);
                trends.merge(shape(change.name()), direction < 0 ? -2 : direction, Integer::sum);
                if (direction < 0 && !change.isRecovered()) {
                    falling.add(shape(change.name()));
                }
            }
        }
        Set<String> replaced = new HashSet<>();
        List<StepTraits> traits = new ArrayList<>();
        for (TraceStep step : steps) {
            boolean isStale = !step.changes().isEmpty()
                    && FIELD.matcher(step.trigger())
                            .results()
                            .anyMatch(field -> replaced.contains(step.node() + " " + field.group()));
            traits.add(of(step, trends, isStale));
            for (Change change : step.changes()) {
                String field = step.node() + " "
                        + change.name().substring(change.name().lastIndexOf('.') + 1) + ": ";
                if (!falling.contains(shape(change.name())) && direction(change) > 0) {
                    replaced.add(field + change.before());
                }
                replaced.remove(field + change.after());
            }
        }
        return traits;
    }

    private static StepTraits of(TraceStep step, Map<String, Integer> trends, boolean isStale) {
        String text = String.join(" ", step.phrases());
        return new StepTraits(
                shape(text) + (isStale ? " stale" : ""),
                numbers(text),
                !step.changes().isEmpty()
                        || step.isFault()
                        || step.disk().stream().anyMatch(event -> event.what().equals("write")),
                isStale
                        || step.changes().stream()
                                .anyMatch(change ->
                                        direction(change) < 0 && trends.getOrDefault(shape(change.name()), 0) >= 0));
    }

    static Set<String> numbers(String text) {
        return NUMBER.matcher(text).results().map(number -> number.group()).collect(Collectors.toUnmodifiableSet());
    }

    /** Compares the first number in the new value with the first number in the old value. */
    static int direction(Change change) {
        Matcher before = NUMBER.matcher(Objects.requireNonNullElse(change.before(), "0"));
        Matcher after = NUMBER.matcher(Objects.requireNonNullElse(change.after(), ""));
        return before.find() && after.find()
                ? Long.signum(Long.parseLong(after.group()) - Long.parseLong(before.group()))
                : 0;
    }

    static String shape(String text) {
        return VALUES.matcher(text).replaceAll("");
    }
}

package dev.orrery.scenarios.explain;

import dev.orrery.sim.trace.TraceStep;
import dev.orrery.sim.trace.TraceStep.Change;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys and values that a violation is about, as far as the text of its message and of the steps reveals them. */
final class Focus {
    /** Starts with a letter instead of a word boundary, which is much faster on the text of a long run. */
    private static final Pattern KEY = Pattern.compile("(?:k(?<!\\wk)ey:?|i(?:nvokes|ts) \\S+ of) (\\w+)");

    private static final Pattern ENTRY = Pattern.compile("(\\w+)\\[(\\w+)]");

    private final Set<String> violated;
    private final Set<String> others = new HashSet<>();
    private final Set<String> crashed;
    private final Set<String> checked;
    private final Map<String, Boolean> isChecked = new HashMap<>();

    /** For each map, how much more often a step changes it at one of the step's keys than elsewhere. A log is not indexed by key. */
    private final Map<String, Integer> keyed = new HashMap<>();

    /** Creates the focus from a violation's message and the names of the methods that its check calls. */
    Focus(List<TraceStep> steps, String message, List<String> calls) {
        // Roles decide what a node does with every message, so they matter to any check.
        checked = words("role " + message + " " + calls);
        crashed = steps.stream().filter(TraceStep::isFault).map(TraceStep::node).collect(Collectors.toSet());
        for (TraceStep step : steps) {
            Set<String> keys = keys(step.trigger() + step.effects());
            others.addAll(keys);
            for (Change change : step.changes()) {
                Matcher entry = ENTRY.matcher(change.name());
                if (!keys.isEmpty() && entry.lookingAt()) {
                    keyed.merge(entry.group(1), keys.contains(entry.group(2)) ? 1 : -1, Integer::sum);
                }
            }
        }
        // A replica applies a command in a later step, which no longer mentions the key.
        keyed.put("values", 1);
        violated = keys(message);
        violated.retainAll(others);
        others.removeIf(key -> violated.isEmpty() || violated.contains(key));
    }

    /** Returns whether a value's name shares a word with the violation or its check. */
    boolean isChecked(Change change) {
        return !isUnrelated(change) && isChecked(change.name());
    }

    boolean isChecked(String name) {
        return isChecked.computeIfAbsent(name, text -> !Collections.disjoint(words(text), checked));
    }

    /** Returns whether a node's disk can matter, because the node crashes or the violation mentions disks. */
    boolean needsDisk(String node) {
        return crashed.contains(node) || isChecked("disk disks durable");
    }

    /** Returns a step's changes without other keys, starting with the violated key and the values that the check reads. */
    List<Change> changes(TraceStep step) {
        return step.changes().stream()
                .filter(change -> !isUnrelated(change))
                .sorted(Comparator.comparingInt(change -> isViolated(change) ? 0 : isChecked(change) ? 1 : 2))
                .toList();
    }

    private boolean isViolated(Change change) {
        return violated.contains(key(change));
    }

    private boolean isUnrelated(Change change) {
        return others.contains(key(change));
    }

    /** Returns whether a step handles only other keys, and changes nothing that the check reads. */
    boolean isUnrelated(TraceStep step) {
        Set<String> keys = keys(step.phrases().toString());
        return !step.isFault()
                && !keys.isEmpty()
                && others.containsAll(keys)
                && step.changes().stream().noneMatch(change -> isViolated(change) || isChecked(change));
    }

    private String key(Change change) {
        Matcher entry = ENTRY.matcher(change.name());
        return entry.lookingAt() && keyed.getOrDefault(entry.group(1), 0) > 0 ? entry.group(2) : "";
    }

    private static Set<String> keys(String text) {
        return KEY.matcher(text).results().map(key -> key.group(1)).collect(Collectors.toCollection(HashSet::new));
    }

    /** Splits text into lower-case words, also within names such as {@code lastLogIndex}. */
    private static Set<String> words(String text) {
        return Stream.of(text.split("\\P{L}+|(?<=\\p{Ll})(?=\\p{Lu})", -1))
                .filter(word -> word.length() > 2)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}

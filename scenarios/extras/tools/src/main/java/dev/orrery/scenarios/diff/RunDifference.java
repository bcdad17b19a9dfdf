package dev.orrery.scenarios.diff;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All differences between two runs that may differ, such as runs with another option or seed. Where runs must be identical,
 * {@link dev.orrery.scenarios.replay.Replay} finds the first difference.
 *
 * @param same the number of events in both runs with the same time and content
 * @param later the number of events in both runs with the same content at different times
 * @param changed the number of events in both runs with different contents
 * @param onlyFirst the number of events in the first run only
 * @param onlySecond the number of events in the second run only
 * @param first the earliest different event; null if there is none
 * @param firstMessage the earliest message that only one run sent, or with different contents; null if there is none
 * @param byNode the earliest different event of each node
 * @param checks the checks with different verdicts or messages
 * @param faults the different faults
 * @param latency the operations with different latencies
 */
public record RunDifference(
        long same,
        int later,
        int changed,
        int onlyFirst,
        int onlySecond,

        @Nullable EventDifference first,
        @Nullable EventDifference firstMessage,
        Map<String, EventDifference> byNode,
        List<Pair<String>> checks,
        List<Pair<String>> faults,
        List<Pair<ComparedRun.Latency>> latency) {

    /** Keeps copies. */
    public RunDifference {
        byNode = new LinkedHashMap<>(byNode);
        checks = List.copyOf(checks);
        faults = List.copyOf(faults);
        latency = List.copyOf(latency);
    }

    /**
     * An event that is different in the two runs.
     *
     * @param first the event in the first run; null if it did not happen there
     * @param second the event in the second run; null if it did not happen there
     */
    public record EventDifference(
            @Nullable ComparedEvent first, @Nullable ComparedEvent second) {
        /** Returns the event that occurs first. */
        public @Nullable ComparedEvent earlier() {
            return first == null || (second != null && second.at() < first.at()) ? second : first;
        }

        boolean precedes(EventDifference other) {
            return at() < other.at() || (at() == other.at() && step() < other.step());
        }

        private long step() {
            return Math.min(
                    first == null ? Long.MAX_VALUE : first.step(), second == null ? Long.MAX_VALUE : second.step());
        }

        long at() {
            long one = first == null ? Long.MAX_VALUE : first.at();
            long other = second == null ? Long.MAX_VALUE : second.at();
            return Math.min(one, other);
        }
    }

    /** A named value that is different in the two runs; null in a run without such a value. */
    public record Pair<T>(
            String name, @Nullable T first, @Nullable T second) {}

    /** Returns whether the runs are the same. */
    public boolean isNone() {
        return first == null && checks.isEmpty() && faults.isEmpty() && latency.isEmpty();
    }

    /** Compares two runs. */
    public static RunDifference between(ComparedRun one, ComparedRun other, ComparedTraces traces) {
        Tally tally = tally(traces.first(), traces.second());
        return new RunDifference(
                traces.same() + tally.same,
                tally.later,
                tally.changed,
                tally.onlyFirst,
                tally.onlySecond,
                tally.earliest,
                tally.firstMessage,
                tally.byNode,
                pairs(one, other, ComparedRun::checks),
                pairs(one, other, ComparedRun::faults),
                pairs(one, other, ComparedRun::latency));
    }

    static Tally tally(List<ComparedEvent> one, List<ComparedEvent> other) {
        Map<String, ComparedEvent> second = byIdentity(other);
        Tally tally = new Tally();
        byIdentity(one).values().forEach(event -> tally.add(event, second.remove(event.identity())));
        second.values().forEach(event -> tally.add(null, event));
        return tally;
    }

    private static Map<String, ComparedEvent> byIdentity(List<ComparedEvent> events) {
        Map<String, ComparedEvent> byIdentity = new LinkedHashMap<>();
        events.forEach(event -> byIdentity.putIfAbsent(event.identity(), event));
        return byIdentity;
    }

    private static <T> List<Pair<T>> pairs(
            ComparedRun one, ComparedRun other, Function<ComparedRun, Map<String, T>> part) {
        Map<String, T> first = part.apply(one);
        Map<String, T> second = part.apply(other);
        Set<String> names = new LinkedHashSet<>(first.keySet());
        names.addAll(second.keySet());
        List<Pair<T>> pairs = new ArrayList<>();
        for (String name : names) {
            Pair<T> pair = new Pair<>(name, first.get(name), second.get(name));
            if (pair.first() == null || !pair.first().equals(pair.second())) {
                pairs.add(pair);
            }
        }
        return pairs;
    }

    /** Counts compared events, and keeps the earliest differences. */
    static final class Tally {
        int same;
        int later;
        int changed;
        int onlyFirst;
        int onlySecond;

        @Nullable
        EventDifference earliest;

        @Nullable
        EventDifference firstMessage;

        final Map<String, EventDifference> byNode = new TreeMap<>();

        void add(@Nullable ComparedEvent first, @Nullable ComparedEvent second) {
            if (first == null) {
                onlySecond++;
            } else if (second == null) {
                onlyFirst++;
            } else if (first.isSame(second)) {
                same++;
                return;
            } else if (first.content().equals(second.content())) {
                later++;
            } else {
                changed++;
            }
            keep(new EventDifference(first, second), first == null ? second : first);
        }

        private void keep(EventDifference difference, @Nullable ComparedEvent shown) {
            if (earliest == null || difference.precedes(earliest)) {
                earliest = difference;
            }
            boolean isDifferent = difference.first() == null
                    || difference.second() == null
                    || !difference.first().content().equals(difference.second().content());
            if (shown != null
                    && shown.isSending()
                    && isDifferent
                    && (firstMessage == null || difference.at() < firstMessage.at())) {
                firstMessage = difference;
            }
            if (shown != null && !shown.node().isEmpty()) {
                byNode.merge(shown.node(), difference, (known, next) -> next.precedes(known) ? next : known);
            }
        }
    }
}

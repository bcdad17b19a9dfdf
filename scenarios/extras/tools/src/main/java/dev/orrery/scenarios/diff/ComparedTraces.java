package dev.orrery.scenarios.diff;

import static java.util.stream.Stream.concat;
import static java.util.stream.Stream.ofNullable;

import dev.orrery.sim.time.Durations;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The events of two traces from their first difference on. The traces are read side by side, and equal events are only counted.
 *
 * @param same the number of equal events before the first difference
 */
public record ComparedTraces(long same, List<ComparedEvent> first, List<ComparedEvent> second) {
    /** The number of events of both runs that are compared after the first difference. Later differences mostly follow from it. */
    private static final int MAX_EVENTS = 200_000;

    /** The number of identical lines before the first different line that are parsed, because later events refer to them. */
    private static final int CONTEXT = 20_000;

    /** Reads two traces, and adds a note for anything that it did not compare. */
    public static ComparedTraces of(BufferedReader a, BufferedReader b, List<String> notes) throws IOException {
        UnaryOperator<List<ComparedEvent>> comparable = comparable(header(a), header(b), notes);
        Deque<String> identical = new ArrayDeque<>();
        long skipped = 0;
        String lineA = a.readLine();
        String lineB = b.readLine();
        for (; lineA != null && lineA.equals(lineB); lineA = a.readLine(), lineB = b.readLine()) {
            identical.add(lineA);
            if (identical.size() > CONTEXT) {
                identical.remove();
                skipped++;
            }
        }
        ComparedEventReader one =
                new ComparedEventReader(concat(concat(identical.stream(), ofNullable(lineA)), a.lines()));
        ComparedEventReader other =
                new ComparedEventReader(concat(concat(identical.stream(), ofNullable(lineB)), b.lines()));
        long start = one.nextTime();
        long same = skipped;
        List<ComparedEvent> first = new ArrayList<>();
        List<ComparedEvent> second = new ArrayList<>();
        for (long time; (time = Math.min(one.nextTime(), other.nextTime())) < Long.MAX_VALUE; ) {
            if (first.size() + second.size() > MAX_EVENTS) {
                notes.add("the comparison of events stopped at " + Durations.brief(time));
                break;
            }
            boolean isEqualSoFar = first.isEmpty() && second.isEmpty();
            first.addAll(comparable.apply(one.until(time)));
            second.addAll(comparable.apply(other.until(time)));
            if (isEqualSoFar && RunDifference.tally(first, second).earliest == null) {
                same += first.size();
                first.clear();
                second.clear();
            }
        }
        if (skipped > 0 && first.size() + second.size() > 0) {
            notes.add("messages and repeated events are numbered from " + Durations.brief(start));
        }
        return new ComparedTraces(same, first, second);
    }

    private static JsonNode header(BufferedReader trace) {
        return JsonMapper.shared().readTree(trace.lines().findFirst().orElse("{}"));
    }

    /** Returns a function that removes what only one of two traces has, or what their versions may word differently. */
    private static UnaryOperator<List<ComparedEvent>> comparable(JsonNode a, JsonNode b, List<String> notes) {
        boolean hasState = a.at("/settings/steps").equals(b.at("/settings/steps"));
        if (!hasState) {
            notes.add("one trace has no steps, so state and disks are not compared");
        }
        return events -> events.stream()
                .filter(event -> hasState || !event.isState())
                .map(event -> a.path("orrery").equals(b.path("orrery")) ? event : event.withoutMessage())
                .toList();
    }
}

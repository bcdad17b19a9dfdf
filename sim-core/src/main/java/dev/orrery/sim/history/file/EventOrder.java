package dev.orrery.sim.history.file;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sorts recorded events: by their indices if all have one and none repeats, otherwise by their order in the text. If the times in the text decrease,
 * for example because the logs of several clients follow each other, events are sorted by time. Each process then keeps its own order,
 * and an operation that begins at the time at which another one ends is concurrent with it.
 */
final class EventOrder {
    private static final String INDEX = "index";

    private final HistoryText text;

    /** By process: its events that are not sorted yet, in order. */
    private final Map<Object, ArrayDeque<Timed>> waiting = new LinkedHashMap<>();

    private record Timed(RecordedEvent event, Object process, Number time, boolean invocation, int number) {}

    private EventOrder(HistoryText text) {
        this.text = text;
    }

    /**
     * Returns whether indices order the events: all have one, and none repeats, as it does in joined logs.
     *
     * @throws UnreadableHistoryException if the indices repeat and there are no times, or if both contradict each other
     */
    static boolean isIndexed(HistoryText text, List<RecordedEvent> events, boolean hasTimes)
            throws UnreadableHistoryException {
        if (events.isEmpty() || !events.stream().allMatch(event -> event.get(INDEX) instanceof Long)) {
            return false;
        }
        List<RecordedEvent> sorted = byIndex(events);
        for (int i = 1; i < sorted.size(); i++) {
            if (index(sorted.get(i)) == index(sorted.get(i - 1))) {
                if (hasTimes) {
                    return false;
                }
                throw text.error(
                        sorted.get(i).placeOf(INDEX),
                        "the index " + index(sorted.get(i))
                                + " occurs more than once, as in merged logs, and there are no timestamps to order"
                                + " the events");
            }
        }
        requireConsistentTimes(text, sorted);
        return true;
    }

    /** Requires that no operation ends before another one begins by index, but begins after it has ended by time. */
    private static void requireConsistentTimes(HistoryText text, List<RecordedEvent> sorted)
            throws UnreadableHistoryException {
        Map<Object, Number> beginOfOpen = new LinkedHashMap<>();
        Map<Object, Number> latestBeforeOpen = new LinkedHashMap<>();
        Number latestBegin = Long.MIN_VALUE;
        for (RecordedEvent event : sorted) {
            Number time = time(event);
            Object process = event.get("process");
            if (time == null || process == null) {
                continue;
            }
            if ("invoke".equals(event.word("type"))) {
                beginOfOpen.put(process, time);
                latestBeforeOpen.put(process, latestBegin);
                continue;
            }
            Number before = latestBeforeOpen.remove(process);
            if (before != null && compare(time, before) < 0) {
                throw text.error(
                        event.placeOf(EventTimes.FIELD),
                        "by :index this operation started after another one had ended, but by timestamp"
                                + " it ended before that one started; remove the incorrect field");
            }
            Number begin = beginOfOpen.remove(process);
            latestBegin = begin != null && compare(begin, latestBegin) > 0 ? begin : latestBegin;
        }
    }

    /**
     * Sorts events. An event without a time has that of the event before it.
     *
     * @param isIndexed whether to sort them by index
     * @param isConcurrent whether events of different processes at the same time are concurrent, whatever their order in the text
     * @throws UnreadableHistoryException if a process begins an operation before its previous one has ended
     */
    static List<RecordedEvent> of(HistoryText text, List<RecordedEvent> events, boolean isIndexed, boolean isConcurrent)
            throws UnreadableHistoryException {
        if (isIndexed) {
            return byIndex(events);
        }
        Number latest = Long.MIN_VALUE;
        for (RecordedEvent event : events) {
            Number time = time(event);
            if (isConcurrent || (time != null && compare(time, latest) < 0)) {
                return new EventOrder(text).byTime(events);
            }
            latest = time == null ? latest : time;
        }
        return events;
    }

    private static List<RecordedEvent> byIndex(List<RecordedEvent> events) {
        boolean sorted = true;
        long latest = Long.MIN_VALUE;
        for (RecordedEvent event : events) {
            sorted &= index(event) >= latest;
            latest = index(event);
        }
        if (sorted) {
            return events;
        }
        List<RecordedEvent> inOrder = new ArrayList<>(events);
        inOrder.sort(Comparator.comparingLong(EventOrder::index));
        return inOrder;
    }

    private static long index(RecordedEvent event) {
        return (Long) Objects.requireNonNull(event.get(INDEX));
    }

    /** Returns the exact time, which may have a fraction; null if the event has none. */
    private static @Nullable Number time(RecordedEvent event) {
        return event.get("time") instanceof Number time && (time instanceof Long || time instanceof BigDecimal)
                ? time
                : null;
    }

    /** Compares exact times. */
    static int compare(Number one, Number other) {
        return one instanceof Long first && other instanceof Long second
                ? Long.compare(first, second)
                : new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString()));
    }

    private List<RecordedEvent> byTime(List<RecordedEvent> events) throws UnreadableHistoryException {
        Number latest = 0L;
        for (int i = 0; i < events.size(); i++) {
            latest = Objects.requireNonNullElse(time(events.get(i)), latest);
            add(events.get(i), latest, i);
        }
        PriorityQueue<Timed> next = new PriorityQueue<>(Comparator.comparing(Timed::time, EventOrder::compare)
                .thenComparing(Timed::invocation, Comparator.reverseOrder())
                .thenComparingInt(Timed::number));
        waiting.values().forEach(ofProcess -> next.add(ofProcess.remove()));
        List<RecordedEvent> inOrder = new ArrayList<>(events.size());
        while (!next.isEmpty()) {
            Timed first = next.remove();
            inOrder.add(first.event());
            Timed after = Objects.requireNonNull(waiting.get(first.process())).poll();
            if (after != null) {
                next.add(after);
            }
        }
        return inOrder;
    }

    /** Adds an event after those of its process. An end before the beginning of its operation gets the time of the beginning. */
    private void add(RecordedEvent event, Number time, int number) throws UnreadableHistoryException {
        boolean invocation = "invoke".equals(event.word("type"));
        Object process = event.get("process") == null ? event : Objects.requireNonNull(event.get("process"));
        ArrayDeque<Timed> ofProcess = waiting.computeIfAbsent(process, unused -> new ArrayDeque<>());
        Timed last = ofProcess.peekLast();
        if (last != null && invocation && compare(time, last.time()) < 0) {
            throw text.error(
                    event.placeOf("time"),
                    "process " + EdnWriter.plainText(process) + " starts an operation at " + time
                            + ", before its last event at " + last.time()
                            + "; give each client its own :process, or each event an :index");
        }
        ofProcess.add(new Timed(
                event,
                process,
                last == null || compare(time, last.time()) > 0 ? time : last.time(),
                invocation,
                number));
    }
}

package dev.orrery.sim.history.file;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses recordings in which a value, an answer or a time seems to be in a field with an unknown name. Without it, the verdict would be
 * about another history.
 */
final class MissingFields {
    /** The operations that are meaningless without a value. */
    private static final List<String> WITH_INPUT =
            List.of("write", "put", "set", "append", "enqueue", "push", "broadcast", "cas", "send", "txn");

    /** The operations that are meaningless without an answer, and usually have no argument. */
    static final List<String> WITH_ANSWER = List.of("read", "get", "dequeue", "receive", "consume", "pop", "poll");

    private final HistoryText text;
    private final List<RecordedEvent> events;

    /** The names of the fields that were not used. */
    private final List<String> ignored;

    private MissingFields(HistoryText text, List<RecordedEvent> events, List<String> ignored) {
        this.text = text;
        this.events = events;
        this.ignored = ignored;
    }

    /**
     * Checks the events of one file.
     *
     * @param recorded the events as they are in the text
     * @param named the same events with the usual names of their fields
     */
    static void check(HistoryText text, List<RecordedEvent> recorded, EventFields.Named named)
            throws UnreadableHistoryException {
        if (named.ignored().isEmpty()) {
            return;
        }
        MissingFields fields = new MissingFields(text, recorded, named.ignored());
        if (!text.isForLatencies()) {
            fields.requireValue(named.events(), true, WITH_INPUT);
            fields.requireValue(named.events(), false, WITH_ANSWER);
        }
        boolean hasTimes =
                named.names().containsKey(FieldRole.TIME) || named.names().containsKey(FieldRole.START);
        if (!hasTimes) {
            fields.requireTime(named);
        }
    }

    /** Requires that one of these events has a value, if there are any and they have fields that others lack. */
    private void requireValue(List<RecordedEvent> named, boolean ofInvocation, List<String> operations)
            throws UnreadableHistoryException {
        RecordedEvent first = null;
        Set<String> elsewhere = new LinkedHashSet<>();
        for (RecordedEvent event : named) {
            String type = event.word("type");
            String f = event.word("f");
            boolean isConcerned = (ofInvocation ? "invoke" : "ok").equals(type) && f != null && operations.contains(f);
            if (isConcerned && (event.has("value") || event.has(JepsenEvent.ANSWER))) {
                return;
            }
            first = first == null && isConcerned ? event : first;
        }
        if (first == null) {
            return;
        }
        int place = first.place();
        for (RecordedEvent event : events) {
            if (event.place() != place && !ofInvocation && "invoke".equals(event.word("type"))) {
                elsewhere.addAll(event.names());
            }
        }
        for (RecordedEvent event : events) {
            for (String name : event.place() == place ? event.names() : List.<String>of()) {
                if (ignored.contains(name) && !elsewhere.contains(name)) {
                    throw text.error(
                            event.placeOf(name),
                            "no " + first.word("f") + " has a value; if the value is in '" + name
                                    + "', rename that field to 'value'");
                }
            }
        }
    }

    /**
     * Refuses logs of several processes, one after the other, if a field increases in each of them, but not from one to the next: it is
     * probably their time.
     */
    private void requireTime(EventFields.Named named) throws UnreadableHistoryException {
        String process =
                named.names().getOrDefault(FieldRole.PROCESS, List.of("")).get(0);
        for (String name : ignored) {
            Map<String, Number> latestOfProcess = new LinkedHashMap<>();
            String current = null;
            RecordedEvent decreased = null;
            Number latest = Long.MIN_VALUE;
            boolean looksLikeTime = true;
            for (RecordedEvent event : events) {
                Number time = number(event.get(name));
                String own = EdnWriter.text(event.get(process));
                boolean isNext = !own.equals(current);
                Number before = latestOfProcess.get(own);
                looksLikeTime &= time != null
                        && (isNext ? before == null : before != null && EventOrder.compare(time, before) >= 0);
                if (time == null || !looksLikeTime) {
                    break;
                }
                decreased = decreased == null && EventOrder.compare(time, latest) < 0 ? event : decreased;
                latest = time;
                latestOfProcess.put(own, time);
                current = own;
            }
            if (looksLikeTime && decreased != null) {
                throw text.error(
                        decreased.placeOf(name),
                        "these look like merged logs, but their events have no recognized timestamp; if" + " it is in '"
                                + name + "', rename that field to 'time'");
            }
        }
    }

    private static @Nullable Number number(@Nullable Object value) {
        return value instanceof Long || value instanceof BigDecimal ? (Number) value : null;
    }
}

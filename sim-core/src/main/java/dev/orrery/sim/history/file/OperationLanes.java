package dev.orrery.sim.history.file;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives a process of its own to each operation that overlaps another one of the same client, since a process has at most one open
 * operation. Without a process, all operations belong to one client.
 */
final class OperationLanes {
    private static final String PROCESS = FieldRole.PROCESS.field();
    private static final String NEVER = "never";

    /** By client and identifier of an open operation: its lane, from 0. */
    private final Map<List<@Nullable Object>, Integer> laneOfOpen = new LinkedHashMap<>();

    /** By client: the lanes that are in use. */
    private final Map<String, TreeSet<Integer>> used = new LinkedHashMap<>();

    private OperationLanes() {}

    /**
     * Separates overlapping operations, if there are any. The events of an operation share an identifier.
     *
     * @return whether the identifiers were used; not if no operations overlap, or if the field does not identify operations
     */
    static boolean separate(List<RecordedEvent> events) {
        OperationLanes lanes = new OperationLanes();
        List<Integer> laneOfEvent = new ArrayList<>(events.size());
        boolean isNeeded = events.stream().allMatch(event -> event.get(PROCESS) == null);
        for (RecordedEvent event : events) {
            Integer lane = lanes.next(event);
            if (lane == null) {
                return false;
            }
            isNeeded |= lane > 0;
            laneOfEvent.add(lane);
        }
        for (int i = 0; isNeeded && i < events.size(); i++) {
            setProcess(events.get(i), laneOfEvent.get(i));
        }
        return isNeeded;
    }

    /** Returns the lane of the next event; null if its identifier does not fit. */
    private @Nullable Integer next(RecordedEvent event) {
        Object id = event.get(FieldRole.ID.field());
        String type = event.word("type");
        if (id == null) {
            // The events of a nemesis have no identifiers.
            return "info".equals(type) ? 0 : null;
        }
        List<@Nullable Object> operation = Arrays.asList(event.get(PROCESS), id);
        TreeSet<Integer> lanes = used.computeIfAbsent(EdnWriter.text(event.get(PROCESS)), unused -> new TreeSet<>());
        if (!"invoke".equals(type)) {
            Integer lane = laneOfOpen.remove(operation);
            if (lane != null) {
                lanes.remove(lane);
            }
            return lane;
        }
        int free = 0;
        while (lanes.contains(free)) {
            free++;
        }
        lanes.add(free);
        return laneOfOpen.put(operation, free) == null ? (Integer) free : null;
    }

    /**
     * Separates overlapping operations whose invocation is followed by their completion, whenever that was. Sorts the operations by the
     * time of their invocation.
     */
    static List<RecordedEvent> separateWhole(HistoryText text, List<RecordedEvent> events)
            throws UnreadableHistoryException {
        List<List<RecordedEvent>> operations = new ArrayList<>();
        for (RecordedEvent event : events) {
            if ("invoke".equals(event.word("type"))) {
                operations.add(new ArrayList<>());
            }
            operations.get(operations.size() - 1).add(event);
        }
        operations.sort((one, other) -> EventOrder.compare(time(one.get(0)), time(other.get(0))));
        Map<String, List<Object>> endsOfClient = new LinkedHashMap<>();
        List<RecordedEvent> sorted = new ArrayList<>(events.size());
        for (List<RecordedEvent> operation : operations) {
            Number start = time(operation.get(0));
            List<Object> ends = endsOfClient.computeIfAbsent(
                    EdnWriter.text(operation.get(0).get(PROCESS)), unused -> new ArrayList<>());
            int lane = 0;
            while (lane < ends.size()
                    && !(ends.get(lane) instanceof Number end && EventOrder.compare(end, start) <= 0)) {
                lane++;
            }
            Object end = operation.size() > 1 ? time(operation.get(1)) : NEVER;
            if (end instanceof Number time && EventOrder.compare(time, start) < 0) {
                throw text.error(operation.get(1).placeOf(EventTimes.FIELD), "the operation ends before it starts");
            }
            if (lane == ends.size()) {
                ends.add(end);
            } else {
                ends.set(lane, end);
            }
            for (RecordedEvent event : operation) {
                setProcess(event, lane);
                sorted.add(event);
            }
        }
        return sorted;
    }

    private static Number time(RecordedEvent event) {
        return event.get(EventTimes.FIELD) instanceof Number time ? time : 0L;
    }

    private static void setProcess(RecordedEvent event, int lane) {
        Object process = event.get(PROCESS);
        if (process == null) {
            event.set(PROCESS, (long) lane);
        } else if (lane > 0) {
            if (!event.has("client")) {
                event.set("client", process instanceof Long ? "client " + process : EdnWriter.plainText(process));
            }
            event.set(PROCESS, EdnWriter.plainText(process) + "/" + lane);
        }
    }
}

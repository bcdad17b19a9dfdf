package dev.orrery.scenarios.explain;

import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The events that may have influenced an event: all that happened before it, by Lamport's definition. They are connected to it
 * by causes and by the order of events on each node.
 *
 * @param influences the number of these events
 * @param events the number of all events in the trace up to the event
 * @param nodes the number of nodes with such events
 * @param messages the number of messages among them, by kind
 * @param chain the causes that led to the event, from the earliest to the event itself
 * @param landmarks all faults, and those crashes, restarts and changes of role that may have had an influence; only the last {@value #MAX_LANDMARKS}
 * @param leftOut the number of earlier landmarks that are omitted
 * @param from the virtual time in nanoseconds before which no events were kept; 0 if all were
 */
public record CausalPast(
        int influences,
        long events,
        int nodes,
        Map<String, Integer> messages,
        List<Event> chain,
        List<Event> landmarks,
        int leftOut,
        long from) {
    /** The maximum number of landmarks. */
    static final int MAX_LANDMARKS = 24;

    private static final int MAX_CHAIN = 12;

    /** Keeps copies. */
    public CausalPast {
        messages = new TreeMap<>(messages);
        chain = List.copyOf(chain);
        landmarks = List.copyOf(landmarks);
    }

    /**
     * An event of the trace.
     *
     * @param id its id in the trace
     * @param at virtual time in nanoseconds
     * @param text the description, without the time
     * @param node the node; empty for a fault
     * @param role the node's new role; empty for any other event
     */
    public record Event(long id, long at, String text, String node, String role) {
        /** Returns the description with the exact time. */
        @Override
        public String toString() {
            return Durations.format(at) + " " + text;
        }
    }

    /**
     * Returns the causal past of the last violation in a trace; of the last event if there is no violation.
     *
     * @param operations the indices of the operations that the violation is about, if it was found in the history
     */
    static CausalPast ofViolation(Trace trace, List<Integer> operations) {
        long apex = trace.last();
        while (apex > trace.first() && trace.kind(apex) != TraceKind.VIOLATION) {
            apex--;
        }
        return of(trace, trace.kind(apex) == TraceKind.VIOLATION ? apex : trace.last(), operations);
    }

    /** Returns the causal past of the last event up to a virtual time in nanoseconds. */
    static CausalPast until(Trace trace, long time) {
        long apex = trace.last();
        while (apex > trace.first() && trace.time(apex) > time) {
            apex--;
        }
        return of(trace, apex, List.of());
    }

    private static CausalPast of(Trace trace, long apex, List<Integer> operations) {
        List<Long> found = found(trace, apex, operations);
        BitSet inside = influences(trace, apex, found);
        Map<String, Integer> messages = new TreeMap<>();
        Set<String> nodes = new TreeSet<>();
        List<Event> landmarks = new ArrayList<>();
        for (long event = trace.first(); event <= apex; event++) {
            boolean influence = inside.get(position(trace, event));
            if (influence && !trace.node(event).isEmpty()) {
                nodes.add(trace.node(event));
            }
            if (influence && trace.kind(event) == TraceKind.SEND) {
                messages.merge(trace.sends(event), 1, Integer::sum);
            }
            if (isLandmark(trace, event, influence)) {
                landmarks.add(event(trace, event));
            }
        }
        int leftOut = Math.max(0, landmarks.size() - MAX_LANDMARKS);
        return new CausalPast(
                inside.cardinality(),
                apex - trace.first() + 1,
                nodes.size(),
                messages,
                chain(trace, apex, found),
                landmarks.subList(leftOut, landmarks.size()),
                leftOut,
                trace.from());
    }

    /**
     * Returns the events that stand in for the cause of a violation that was found after the run: the last events of the
     * operations that it is about, otherwise the last events of all nodes.
     */
    private static List<Long> found(Trace trace, long apex, List<Integer> operations) {
        if (trace.cause(apex) != 0) {
            return List.of();
        }
        Map<String, Long> last = new TreeMap<>();
        for (long event = trace.first(); event < apex; event++) {
            if (operations.isEmpty() && !trace.node(event).isEmpty()) {
                last.put(trace.node(event), event);
            } else if (operations.contains(trace.operation(event))) {
                last.put("#" + trace.operation(event), event);
            }
        }
        return last.values().stream().sorted().toList();
    }

    /** Returns the positions of all influences. Events are visited from the last to the first, since causes come first. */
    private static BitSet influences(Trace trace, long apex, List<Long> found) {
        Set<String> reached = new TreeSet<>();
        BitSet inside = new BitSet();
        inside.set(position(trace, apex));
        found.forEach(event -> include(trace, event, inside));
        for (long event = apex; event >= trace.first(); event--) {
            String node = trace.node(event);
            if (inside.get(position(trace, event)) || (!node.isEmpty() && reached.contains(node))) {
                reached.add(node);
                include(trace, event, inside);
                include(trace, trace.cause(event), inside);
            }
        }
        return inside;
    }

    private static void include(Trace trace, long event, BitSet inside) {
        if (event >= trace.first()) {
            inside.set(position(trace, event));
        }
    }

    private static int position(Trace trace, long event) {
        return (int) (event - trace.first());
    }

    private static boolean isLandmark(Trace trace, long event, boolean influence) {
        return switch (trace.kind(event)) {
            case FAULT, HEAL, VIOLATION -> true;
            case CRASH, RESTART -> influence;
            case STATE -> influence && trace.isRole(event);
            default -> false;
        };
    }

    /**
     * Returns the chain of causes. Messages that are sent and timers that are set are omitted, since their arrival or firing is
     * in the chain; of a timer that fired repeatedly, only the last time is included.
     */
    private static List<Event> chain(Trace trace, long apex, List<Long> found) {
        List<Event> chain = new ArrayList<>();
        long latest = apex;
        if (!found.isEmpty()) {
            chain.add(event(trace, apex));
            latest = found.get(found.size() - 1);
        }
        for (long event = latest; event >= trace.first() && chain.size() < MAX_CHAIN; event = trace.cause(event)) {
            TraceKind kind = trace.kind(event);
            Event step = event(trace, event);
            boolean repeated = kind == TraceKind.TIMER_FIRE
                    && !chain.isEmpty()
                    && chain.get(chain.size() - 1).text().equals(step.text());
            boolean implied = event != latest && (kind == TraceKind.SEND || kind == TraceKind.TIMER_SET);
            if (!repeated && !implied) {
                chain.add(step);
            }
        }
        Collections.reverse(chain);
        return chain;
    }

    static Event event(Trace trace, long event) {
        long at = trace.time(event);
        String words = trace.words(event);
        return new Event(
                event, at, words.substring(Durations.format(at).length() + 1), trace.node(event), trace.role(event));
    }
}

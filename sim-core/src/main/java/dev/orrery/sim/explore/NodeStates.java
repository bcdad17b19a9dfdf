package dev.orrery.sim.explore;

import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.collection.IntList;
import dev.orrery.sim.collection.LongIntMap;
import dev.orrery.sim.explore.UntimedHost.TimerId;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.trace.RecordShapes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The numbered states of single nodes, and the effects of events on them. Each effect is computed once, by running a node alone
 * through the first sequence of events that led to its state.
 */
final class NodeStates {
    private static final int NONE = -1;

    private final Model model;
    private final Bounds bounds;
    private final RecordShapes shapes;
    private final List<NodePermutation> permutations;
    private final MessageTable messages;
    private final List<State> states = new ArrayList<>();
    private final SymmetryHashes hashes;
    private final LongIntMap known = new LongIntMap();
    private final List<TimerId> timers = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final LongIntMap outcomeOf = new LongIntMap();

    /**
     * A state of a node.
     *
     * @param number its own number
     * @param node the index of the node
     * @param before the state before the last event, or {@link #NONE} after the first boot
     * @param event the last event
     * @param process the process in this state, which is never run again
     * @param timers the timers that are set, by number
     */
    // The arrays are not changed after the constructor.
    @SuppressWarnings("ArrayRecordComponent")
    record State(int number, int node, int before, int event, Process process, int[] timers) {}

    /**
     * The effect of an event on a node.
     *
     * @param state the node's state after the event
     * @param sent the numbers of the messages that it sends
     * @param exceedsBound whether a reported number exceeds its bound, so that the step is not taken
     * @param error the description of an exception that a handler threw; null if there was none
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Outcome(
            int state,
            int[] sent,
            boolean exceedsBound,
            @Nullable String error) {}

    /** Events of a node, encoded as ints: a message is received, a timer fires, a crash, the first boot. */
    static final class Event {
        private static final int RECEIVE = 0;
        private static final int FIRE = 1;
        static final int CRASH = 2;
        static final int BOOT = 3;

        private Event() {}

        static int receive(int envelope) {
            return envelope << 2 | RECEIVE;
        }

        static int fire(int timer) {
            return timer << 2 | FIRE;
        }

        static int kind(int event) {
            return event & 3;
        }

        static int subject(int event) {
            return event >> 2;
        }
    }

    NodeStates(
            Model model,
            Bounds bounds,
            RecordShapes shapes,
            List<NodePermutation> permutations,
            MessageTable messages) {
        this.model = model;
        this.bounds = bounds;
        this.shapes = shapes;
        this.permutations = permutations;
        this.messages = messages;
        hashes = new SymmetryHashes(permutations.size());
    }

    State get(int state) {
        return states.get(state);
    }

    int size() {
        return states.size();
    }

    /** Returns the hashes of all states, under each permutation. */
    SymmetryHashes hashes() {
        return hashes;
    }

    /** Returns the effect of a node's first boot. */
    Outcome boot(int node) {
        return compute(node, NONE, Event.BOOT);
    }

    /** Returns the effect of an event on a node in this state. */
    Outcome after(int state, int event) {
        long key = (long) state << 32 | event;
        int found = outcomeOf.get(key);
        if (found != LongIntMap.NONE) {
            return outcomes.get(found);
        }
        Outcome outcome = compute(states.get(state).node(), state, event);
        outcomeOf.put(key, outcomes.size());
        outcomes.add(outcome);
        return outcome;
    }

    private Outcome compute(int index, int before, int event) {
        NodeId id = model.nodes().get(index);
        UntimedNode node = new UntimedNode(id, model.processes().get().get(index), NodeListener.NONE);
        Recorder recorder = new Recorder();
        try {
            for (int earlier : past(before)) {
                apply(node, earlier);
            }
            node.setListener(recorder);
            apply(node, event);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError error) {
            return new Outcome(before, new int[0], false, id + " threw " + error);
        }
        return new Outcome(number(node, index, before, event), recorder.sent(), recorder.exceedsBound, null);
    }

    /** Returns the events that led to a state, from the first boot on. */
    private int[] past(int state) {
        int length = 0;
        for (int at = state; at != NONE; at = states.get(at).before()) {
            length++;
        }
        int[] past = new int[length];
        for (int at = state; at != NONE; at = states.get(at).before()) {
            past[--length] = states.get(at).event();
        }
        return past;
    }

    private void apply(UntimedNode node, int event) {
        int subject = Event.subject(event);
        switch (Event.kind(event)) {
            case Event.RECEIVE -> node.receive(messages.get(subject));
            case Event.FIRE -> node.fire(node.host().timer(timers.get(subject)));
            case Event.CRASH -> node.crash();
            case Event.BOOT -> node.boot();
            default -> throw new IllegalArgumentException("no event " + event);
        }
    }

    private int number(UntimedNode node, int index, int before, int event) {
        long[] stateHashes = node.process() instanceof Fingerprinted
                ? hashesByFingerprint(node, index)
                : IntStream.range(0, permutations.size())
                        .mapToLong(permutation -> hashByPast(permutation, index, before, event))
                        .toArray();
        int found = known.get(stateHashes[0]);
        if (found != LongIntMap.NONE) {
            return found;
        }
        int number = states.size();
        known.put(stateHashes[0], number);
        hashes.set(number, stateHashes);
        states.add(new State(number, index, before, event, node.process(), timers(node.host())));
        return number;
    }

    private int[] timers(UntimedHost host) {
        return host.timerIds().stream()
                .mapToInt(timer -> {
                    if (!timers.contains(timer)) {
                        timers.add(timer);
                    }
                    return timers.indexOf(timer);
                })
                .toArray();
    }

    /** Returns the timer with a number. */
    TimerId timer(int number) {
        return timers.get(number);
    }

    /** Hashes the fingerprint of a process, and the one that it would have after a crash, which covers its disk. */
    private long[] hashesByFingerprint(UntimedNode node, int index) {
        UntimedNode rebooted = null;
        if (bounds.crashes() > 0 && index < model.servers()) {
            List<ProcessFactory> fresh = model.processes().get();
            rebooted = reboot(node, fresh.get(index));
        }
        long[] stateHashes = new long[permutations.size()];
        for (int i = 0; i < stateHashes.length; i++) {
            Fingerprint print = new Fingerprint(shapes, permutations.get(i));
            print.value(node.id()).part(node.process());
            node.host().fingerprint(print);
            if (rebooted != null) {
                print.part(rebooted.process());
                rebooted.host().fingerprint(print);
            }
            stateHashes[i] = print.hash();
        }
        return stateHashes;
    }

    /** Boots a node after a crash. Returns null if it throws; the search finds that exception when it takes the step. */
    private static @Nullable UntimedNode reboot(UntimedNode node, ProcessFactory fresh) {
        try {
            UntimedNode rebooted = node.afterCrash(fresh);
            rebooted.boot();
            return rebooted;
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError error) {
            return null;
        }
    }

    /** Hashes the past events of a process without a fingerprint, since its state is unknown. */
    private long hashByPast(int permutation, int index, int before, int event) {
        Fingerprint print = new Fingerprint(shapes, permutations.get(permutation));
        print.value(model.nodes().get(index));
        for (int earlier : past(before)) {
            addEvent(print, earlier, permutation);
        }
        addEvent(print, event, permutation);
        return print.hash();
    }

    private void addEvent(Fingerprint print, int event, int permutation) {
        print.number(Event.kind(event));
        if (Event.kind(event) == Event.RECEIVE) {
            Envelope envelope = messages.get(Event.subject(event));
            print.number(messages.hash(envelope, permutations.get(permutation)));
        } else {
            print.number(Event.subject(event));
        }
    }

    /** Records the effects of one event. */
    private final class Recorder implements NodeListener {
        private final IntList sent = new IntList();
        private boolean exceedsBound;

        @Override
        public void sent(Envelope envelope) {
            sent.add(messages.number(envelope));
        }

        @Override
        public void state(NodeId node, String name, long value) {
            for (Map.Entry<String, Long> bound : bounds.states().entrySet()) {
                exceedsBound |= bound.getKey().equals(name) && value > bound.getValue();
            }
        }

        int[] sent() {
            int[] numbers = new int[sent.size()];
            Arrays.setAll(numbers, sent::get);
            return numbers;
        }
    }
}

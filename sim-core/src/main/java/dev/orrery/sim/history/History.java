package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.collection.IntList;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * An append-only record of all client operations and faults in one run, in the order in which they happened.
 *
 * <p>Times are in virtual nanoseconds, are never negative, and never decrease from one entry to the next. A {@code process} is a logical
 * client, numbered from 0, with at most one open operation. After an unknown outcome, the operation may still take effect, so the process
 * is retired and its client continues under a new process number, as in Jepsen. {@link ClientRecorder} assigns these numbers. An entry that
 * breaks these rules is rejected with an {@link IllegalArgumentException} and leaves the history unchanged.
 */
@API(status = STABLE, since = "0.1.0")
public final class History {
    /** The error of a failed operation whose file states none. */
    @API(status = INTERNAL)
    public static final String NO_REASON = "no reason is given";

    /** The position of an operation that had no effect, or whose position the system did not report. */
    public static final long NOWHERE = -1;

    /**
     * The invocation or completion of an operation.
     *
     * @param operation the operation in its latest state, so even an invocation event shows the outcome once the operation has completed
     * @param invocation true for the invocation, false for the completion
     */
    @API(status = STABLE, since = "0.1.0")
    public record Event(Operation operation, boolean invocation) {}

    /**
     * An action of the nemesis.
     *
     * @param f the action, for example {@code start-partition} or {@code stop-partition}
     * @param what a description of the affected nodes and other details
     * @param at the virtual time in nanoseconds
     * @param eventsBefore the number of {@link #events} that were appended before it
     */
    @API(status = STABLE, since = "0.1.0")
    public record Fault(String f, String what, long at, int eventsBefore) {}

    /** A listener that is notified after each invocation or completion is appended. */
    @API(status = STABLE, since = "0.1.0")
    public interface Listener {
        /** Called when an operation is invoked. */
        void invoked(Operation operation);

        /** Called when an operation completes. */
        void completed(Operation operation);
    }

    private final List<Listener> listeners = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final BitSet withoutEffect = new BitSet();
    private final Set<Fault> withPlannedEnd = new LinkedHashSet<>();
    private final Map<Fault, List<String>> affected = new LinkedHashMap<>();
    private IntUnaryOperator numbering = IntUnaryOperator.identity();
    private final TreeMap<Integer, Integer> latestOfProcess = new TreeMap<>();

    /** By process that continues a session: the first process of that session. */
    private final TreeMap<Integer, Integer> sessionOfProcess = new TreeMap<>();

    /** By client that is in a zone: the zone. */
    private final Map<String, String> zones = new TreeMap<>();

    /** By operation: the place at which it took effect. Grows only if the system reports places. */
    private long[] places = {};

    /** The events: the index of an operation for its invocation, {@code ~index} for its completion. */
    private final IntList events = new IntList();

    /** The indices of the reads that are marked as final. */
    private final BitSet finalReads = new BitSet();

    private long lastAt;
    private long origin;
    private boolean isTimed = true;
    private boolean hasClock = true;
    private @Nullable Provenance provenance;
    private Supplier<@Nullable Measurement> measurement = () -> null;
    private @Nullable Reading reading;

    /** Creates an empty history. */
    public History() {}

    /** Creates an empty history with a listener, such as a trace. */
    public History(Listener listener) {
        listeners.add(listener);
    }

    /** Creates an empty history in which events are ordered only within each process, not across processes. */
    public static History untimed() {
        History history = new History();
        history.isTimed = false;
        return history;
    }

    /** Creates an empty history with the same provenance and kind of timestamps, to hold a subset of this history's events. */
    public History withoutEvents() {
        History empty = new History();
        empty.isTimed = isTimed;
        empty.hasClock = hasClock;
        empty.provenance = provenance;
        empty.zones.putAll(zones);
        return empty;
    }

    /** Makes messages refer to each operation by its index in the history from which this history was derived. */
    @API(status = INTERNAL)
    public void numberAs(IntUnaryOperator original) {
        numbering = original;
    }

    /** Returns the number of an operation in messages. */
    @API(status = INTERNAL)
    public int numberOf(int operation) {
        return numbering.applyAsInt(operation);
    }

    /** Returns a history that contains only the matching operations, with new indices and without faults. */
    public History only(Predicate<Operation> isKept) {
        return copy(isKept, UnaryOperator.identity(), LongUnaryOperator.identity());
    }

    /** Returns a copy of this history with changed operation names or responses, and without faults. */
    public History with(UnaryOperator<Operation> change) {
        return whole(change, LongUnaryOperator.identity());
    }

    /** Returns a copy for display, with other keys, values and errors. The change must keep each operation's index, process, times and outcome. */
    @API(status = INTERNAL)
    public History shownAs(UnaryOperator<Operation> change) {
        History other = withTimes(LongUnaryOperator.identity());
        other.replaceOperations(change);
        other.withoutEffect.or(withoutEffect);
        other.origin = origin;
        return other;
    }

    /** Changes the operations in place, with the restrictions of {@link #shownAs}. */
    @API(status = INTERNAL)
    public void replaceOperations(UnaryOperator<Operation> change) {
        operations.replaceAll(change);
    }

    private History whole(UnaryOperator<Operation> change, LongUnaryOperator time) {
        History other = copy(operation -> true, change, time);
        other.sessionOfProcess.putAll(sessionOfProcess);

        other.finalReads.or(finalReads);
        other.reading = reading;
        return other;
    }

    /**
     * Returns a copy of the operations and faults with converted times. The conversion must preserve their order and must not return
     * negative times.
     */
    public History withTimes(LongUnaryOperator convert) {
        History other = whole(UnaryOperator.identity(), convert);
        faults.forEach(fault -> other.faults.add(
                new Fault(fault.f(), fault.what(), convert.applyAsLong(fault.at()), fault.eventsBefore())));
        other.lastAt = convert.applyAsLong(lastAt);
        return other;
    }

    /** Replaces the faults with the faults of a history that has the same clock. */
    @API(status = INTERNAL)
    public void takeFaults(History source) {
        faults.clear();
        long[] times = events().stream()
                .mapToLong(event -> event.invocation()
                        ? event.operation().invokedAt()
                        : event.operation().completedAt())
                .toArray();
        int before = 0;
        for (Fault fault : source.faults) {
            while (before < times.length && times[before] < fault.at()) {
                before++;
            }
            faults.add(new Fault(fault.f(), fault.what(), fault.at(), before));
        }
        lastAt = Math.max(lastAt, source.lastAt);
    }

    /** Returns the nanoseconds that a reader has subtracted from the recorded times. */
    @API(status = INTERNAL)
    public long origin() {
        return origin;
    }

    /** Sets the nanoseconds that a reader has subtracted from the recorded times. */
    @API(status = INTERNAL)
    public void setOrigin(long nanos) {
        origin = nanos;
    }

    private History copy(Predicate<Operation> isKept, UnaryOperator<Operation> change, LongUnaryOperator time) {
        History part = withoutEvents();
        Map<Integer, Integer> newIndices = new TreeMap<>();
        for (Event event : events()) {
            Operation old = event.operation();
            if (!isKept.test(old)) {
                continue;
            }
            if (event.invocation()) {
                int index = part.invoke(
                        old.process(),
                        old.client(),
                        change.apply(old).f(),
                        old.key(),
                        old.input(),
                        time.applyAsLong(old.intendedAt()),
                        time.applyAsLong(old.invokedAt()),
                        old.workNanos());
                newIndices.put(old.index(), index);
                if (placeOf(old.index()) != NOWHERE) {
                    part.tookEffect(index, placeOf(old.index()));
                }
            } else {
                int index = Objects.requireNonNull(newIndices.get(old.index()));
                part.complete(
                        index,
                        old.outcome(),
                        change.apply(old).output(),
                        old.error(),
                        time.applyAsLong(old.completedAt()));
            }
        }
        return part;
    }

    /** Returns whether the events are in real-time order, even across processes. */
    public boolean isTimed() {
        return isTimed;
    }

    /** Returns whether times are in nanoseconds. If the recording has no timestamps, an event's time is the number of events before it. */
    public boolean hasClock() {
        return hasClock;
    }

    /** Declares that times are event counts instead of nanoseconds. */
    public void setWithoutClock() {
        hasClock = false;
    }

    /** Returns the run that recorded this history, or null if the history has a different origin. */
    public @Nullable Provenance provenance() {
        return provenance;
    }

    /** Sets the run that recorded this history. Pass null if the history has a different origin. */
    public void setProvenance(@Nullable Provenance run) {
        provenance = run;
    }

    /** Returns how a run measured this history, or null if that is unknown. A history that is derived from it has no measurement. */
    @API(status = INTERNAL)
    public @Nullable Measurement measurement() {
        return measurement.get();
    }

    /** Sets how a run measured this history. Most runs of a sweep never need it, so it is computed on demand. */
    @API(status = INTERNAL)
    public void setMeasurement(Supplier<@Nullable Measurement> measured) {
        measurement = measured;
    }

    /** Returns the fields from which this history was read, or null if it was not read from a format with named fields. */
    public @Nullable Reading reading() {
        return reading;
    }

    /** Sets the fields from which this history was read. */
    @API(status = INTERNAL)
    public void setReading(Reading fields) {
        reading = fields;
    }

    /** Records the zone of a client, such as a region or a data centre. */
    public void setZone(String client, String zone) {
        zones.put(client, zone);
    }

    /** Returns the zone of a client ({@link Operation#client}), or null if the client has no zone. */
    public @Nullable String zoneOf(String client) {
        return zones.get(client);
    }

    /** Returns the zones of the clients, in alphabetical order. */
    public List<String> zones() {
        return zones.values().stream().distinct().sorted().toList();
    }

    /** Marks a read as final. A final read is invoked at the end of the run, when all changes should have reached every replica. */
    public void markFinal(int operation) {
        finalReads.set(get(operation).index());
    }

    /** Returns whether an operation is marked as a final read. */
    public boolean isFinal(int operation) {
        return finalReads.get(operation);
    }

    /** Adds a listener for later events. Listeners are called in the order in which they were added. */
    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Appends an invocation by an unnamed client, which is identified by its process number. */
    public int invoke(int process, String f, @Nullable Object key, @Nullable Object value, long intendedAt, long at) {
        return invoke(process, nameless(process), f, key, value, intendedAt, at);
    }

    /**
     * Appends an invocation.
     *
     * @param client the name of the client, for messages and reports
     * @param f the name of the operation: lower-case letters, digits and hyphens
     * @param intendedAt the time at which the client intended to invoke the operation, in nanoseconds; at most {@code at}
     * @param at the time of the invocation, in nanoseconds
     * @return the index of the operation, which you need to complete it
     */
    public int invoke(
            int process,
            String client,
            String f,
            @Nullable Object key,
            @Nullable Object value,
            long intendedAt,
            long at) {
        return invoke(process, client, f, key, value, intendedAt, at, 0);
    }

    /** Appends an invocation of an operation in which the client works for some time, in nanoseconds. */
    int invoke(
            int process,
            String client,
            String f,
            @Nullable Object key,
            @Nullable Object value,
            long intendedAt,
            long at,
            long workNanos) {
        if (process < 0) {
            throw refused("process " + process + " is negative");
        }
        requireName(f);
        if (intendedAt < 0 || intendedAt > at) {
            throw refused("an operation invoked at " + at + " cannot have the intended time " + intendedAt);
        }
        requireNotBefore(at);
        requireFree(process);
        int index = operations.size();
        operations.add(new Operation(
                index,
                process,
                client,
                f,
                key,
                value,
                null,
                intendedAt,
                at,
                Operation.NEVER,
                Outcome.OPEN,
                null,
                workNanos));
        latestOfProcess.put(process, index);
        append(index, at);
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).invoked(operations.get(index));
        }
        return index;
    }

    /** Records that an operation took effect and returned the given value, which may be null. */
    public void ok(int operation, @Nullable Object value, long at) {
        complete(operation, Outcome.OK, value, null, at);
    }

    /** Records that an operation failed for the given reason. It had no effect and never will. */
    public void fail(int operation, String why, long at) {
        complete(operation, Outcome.FAIL, null, why, at);
    }

    /**
     * Records that an operation's outcome is unknown for the given reason, and retires its process. The operation may or may not have taken
     * effect.
     */
    public void info(int operation, String why, long at) {
        complete(operation, Outcome.INFO, null, why, at);
    }

    /**
     * Declares that a process belongs to the same client as a retired process and continues its session. By default, an unknown outcome
     * ends a session, as in Jepsen.
     */
    public void continueSession(int process, int retired) {
        sessionOfProcess.put(process, sessionOf(retired));
    }

    /** Returns the session number of a process, which is the number of the session's first process. */
    public int sessionOf(int process) {
        return sessionOfProcess.getOrDefault(process, process);
    }

    /**
     * Appends an action of the nemesis.
     *
     * @param f the name of the action: lower-case letters, digits and hyphens. A fault with a duration has two actions, {@code start-…} and
     *     {@code stop-…}
     * @param what a description of the affected nodes and other details
     */
    public void fault(String f, String what, long at) {
        requireName(f);
        requireNotBefore(at);
        faults.add(new Fault(f, what, at, events.size()));
        lastAt = at;
    }

    /**
     * Records the position at which the system claims that an operation took effect. The claim may be wrong.
     *
     * @param place a non-negative position in an order that the system maintains, such as a log index
     */
    public void tookEffect(int operation, long place) {
        if (place < 0) {
            throw new IllegalArgumentException("the position of an operation must not be negative: " + place);
        }
        if (get(operation).index() >= places.length) {
            int before = places.length;
            places = Arrays.copyOf(places, Math.max(operations.size(), 2 * before));
            Arrays.fill(places, before, places.length, NOWHERE);
        }
        places[operation] = place;
    }

    /** Returns the position at which the system claims that an operation took effect, or {@link #NOWHERE}. */
    public long placeOf(int operation) {
        return operation < places.length ? places[operation] : NOWHERE;
    }

    /** Returns the number of operations. */
    public int size() {
        return operations.size();
    }

    /** Returns the current state of an operation. Throws an {@link IndexOutOfBoundsException} if no operation has the given index. */
    public Operation get(int operation) {
        return operations.get(operation);
    }

    /** Returns all operations in invocation order, as a live, unmodifiable view. */
    public List<Operation> operations() {
        return Collections.unmodifiableList(operations);
    }

    /** Returns the number of operations with this outcome. */
    public int count(Outcome outcome) {
        int count = 0;
        for (Operation operation : operations) {
            if (operation.outcome() == outcome) {
                count++;
            }
        }
        return count;
    }

    /** Returns the actions of the nemesis in order, as a live, unmodifiable view. */
    public List<Fault> faults() {
        return Collections.unmodifiableList(faults);
    }

    /** Records whether the action with an index in {@link #faults} belongs to a fault that has had an effect so far. */
    @API(status = API.Status.INTERNAL)
    public void markEffect(int action, boolean hadEffect) {
        withoutEffect.set(action, !hadEffect);
    }

    /** Records that the latest action starts a fault with a planned end, which the run may not reach. */
    @API(status = API.Status.INTERNAL)
    public void markPlannedEnd() {
        withPlannedEnd.add(faults.get(faults.size() - 1));
    }

    /** Returns whether an action is known to start a fault with a planned end. */
    @API(status = API.Status.INTERNAL)
    public boolean hasPlannedEnd(Fault start) {
        return withPlannedEnd.contains(start);
    }

    /** Records the names of the nodes that the latest action affects. */
    @API(status = API.Status.INTERNAL)
    public void markAffected(List<String> nodes) {
        affected.put(faults.getLast(), nodes);
    }

    /** Returns whether an action is known to affect a node. */
    @API(status = API.Status.INTERNAL)
    public boolean affects(Fault action, String node) {
        return affected.getOrDefault(action, List.of()).contains(node);
    }

    /** Returns the actions of the nemesis, except those that are known to have had no effect. */
    @API(status = API.Status.INTERNAL)
    public List<Fault> effectiveFaults() {
        return IntStream.range(0, faults.size())
                .filter(action -> !withoutEffect.get(action))
                .mapToObj(faults::get)
                .toList();
    }

    /** Returns the time of the latest event or fault in virtual nanoseconds, or 0 if there is none. */
    public long lastAt() {
        return lastAt;
    }

    /** Returns all invocations and completions in the order in which they were appended, as a live, unmodifiable view. */
    public List<Event> events() {
        return new AbstractList<>() {
            @Override
            public Event get(int i) {
                int event = events.get(Objects.checkIndex(i, events.size()));
                return event >= 0 ? new Event(operations.get(event), true) : new Event(operations.get(~event), false);
            }

            @Override
            public int size() {
                return events.size();
            }
        };
    }

    /** Returns the name of a client that has only a process number. */
    @API(status = INTERNAL)
    public static String nameless(int process) {
        return "client " + process;
    }

    private void complete(int index, Outcome how, @Nullable Object answer, @Nullable String why, long at) {
        if (index < 0 || index >= operations.size()) {
            throw refused("operation " + index + " does not exist");
        }
        Operation operation = operations.get(index);
        if (operation.outcome() != Outcome.OPEN) {
            throw refused("operation " + index + " has already completed");
        }
        requireNotBefore(at);
        operations.set(index, operation.completed(how, answer, why, at));
        append(~index, at);
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).completed(operations.get(index));
        }
    }

    private void append(int event, long at) {
        events.add(event);
        lastAt = at;
    }

    private void requireFree(int process) {
        Integer latest = latestOfProcess.get(process);
        Outcome outcome = latest == null ? Outcome.OK : operations.get(latest).outcome();
        if (outcome == Outcome.OPEN) {
            throw refused("process " + process + " still has operation " + latest + " open");
        }
        if (outcome == Outcome.INFO) {
            throw refused(
                    "process " + process + " is retired, since the outcome of its operation " + latest + " is unknown");
        }
    }

    private void requireNotBefore(long at) {
        if (at < lastAt) {
            throw refused("time " + at + " is before " + lastAt + ", which has already been appended");
        }
    }

    private static void requireName(String f) {
        boolean isName = !f.isEmpty();
        for (int i = 0; i < f.length(); i++) {
            char c = f.charAt(i);
            isName &= (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
        }
        if (!isName) {
            throw refused("'" + f + "' must consist of lower-case letters, digits and hyphens");
        }
    }

    private static IllegalArgumentException refused(String why) {
        return new IllegalArgumentException(why);
    }
}

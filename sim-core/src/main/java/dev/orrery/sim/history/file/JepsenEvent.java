package dev.orrery.sim.history.file;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Measurement;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.Provenance;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An event of a history in the form in which Jepsen records it, independent of the text format.
 *
 * @param index the position of the event, from 0
 * @param time the virtual time in nanoseconds
 * @param type {@code invoke}, {@code ok}, {@code fail} or {@code info}
 * @param process the process; null for the nemesis
 * @param f the name of the operation
 * @param value the input or answer: {@code [key value]} for an operation on a key, {@code [from to]} for a {@link CompareAndSet}. A
 *     completion repeats the input if there was one, and has the answer otherwise. It always has the answer for a transaction, and for
 *     an answer of true or false, except for a compare-and-set, whose type shows the answer. For the nemesis, a description of the fault
 * @param intended the time at which the client intended to invoke the operation, in nanoseconds; null if it equals {@code time}
 * @param client the name of the client; null if it has only a process number
 * @param error the reason for a failure or an unknown outcome; null for other events
 * @param place in a completion, the place at which the operation took effect, if the system reported it; otherwise null
 * @param more additional fields by name, which Jepsen's tools ignore: {@code final?} for a final read, {@code zone} in an invocation by a client in a zone, {@code answer} if the value
 *     repeats the input and so lacks the answer, and the {@link Provenance} and the {@link Measurement} of the history in its first event
 */
public record JepsenEvent(
        int index,
        long time,
        String type,
        @Nullable Integer process,
        String f,
        @Nullable Object value,
        @Nullable Long intended,
        @Nullable String client,
        @Nullable String error,
        @Nullable Long place,
        Map<String, Object> more) {

    static final String FINAL = "final?";
    static final String ANSWER = "answer";
    static final String ZONE = "zone";
    static final String WORKLOAD = "workload";
    static final String OPTIONS = "options";
    static final String CHECKS = "checks";

    /** The error of a compare-and-set with the answer false. It is recorded as failed, as Jepsen's register models expect. */
    static final String ANOTHER_VALUE = "the value was another one";

    /** The error of an operation that never completed, which is recorded as unknown. */
    static final String OPEN_AT_THE_END = "open at the end of the run";

    /**
     * Passes on the events of a history in order. Open operations become unknown at the end, at the time of the last event. A fault is
     * an {@code info} of the nemesis.
     */
    public static void forEach(History history, Consumer<JepsenEvent> receiver) {
        new Converter(history, receiver).add();
    }

    private static final class Converter {
        private final History history;
        private final Consumer<JepsenEvent> receiver;
        private int index;
        private @Nullable Provenance provenance;

        Converter(History history, Consumer<JepsenEvent> receiver) {
            this.history = history;
            this.provenance = history.provenance();
            this.receiver = receiver;
        }

        void add() {
            List<History.Event> events = history.events();
            int before = 0;
            for (History.Fault fault : history.faults()) {
                add(events.subList(before, fault.eventsBefore()));
                before = fault.eventsBefore();
                receiver.accept(new JepsenEvent(
                        index++, fault.at(), "info", null, fault.f(), fault.what(), null, null, null, null, more()));
            }
            add(events.subList(before, events.size()));
            for (Operation operation : history.operations()) {
                if (operation.outcome() == Outcome.OPEN) {
                    add(operation, history.lastAt(), "info", value(operation), OPEN_AT_THE_END);
                }
            }
        }

        private void add(List<History.Event> events) {
            for (History.Event event : events) {
                if (event.invocation()) {
                    addInvocation(event.operation());
                } else {
                    addCompletion(event.operation());
                }
            }
        }

        /** Returns the first process number of the client, which it keeps here after an unknown outcome. */
        private int process(Operation operation) {
            return history.sessionOf(operation.process());
        }

        private void addInvocation(Operation operation) {
            boolean late = operation.intendedAt() != operation.invokedAt();
            boolean named = !operation.client().equals(History.nameless(process(operation)));
            Map<String, Object> more = more(operation);
            String zone = history.zoneOf(operation.client());
            if (zone != null) {
                more.put(ZONE, zone);
            }
            receiver.accept(new JepsenEvent(
                    index++,
                    operation.invokedAt(),
                    "invoke",
                    process(operation),
                    operation.f(),
                    keyed(operation, operation.input()),
                    late ? operation.intendedAt() : null,
                    named ? operation.client() : null,
                    null,
                    null,
                    more));
        }

        private void addCompletion(Operation operation) {
            boolean refused = operation.input() instanceof CompareAndSet && Boolean.FALSE.equals(operation.output());
            String type = switch (operation.outcome()) {
                case OK -> refused ? "fail" : "ok";
                case FAIL -> "fail";
                case INFO, OPEN -> "info";
            };
            String error = refused ? ANOTHER_VALUE : operation.error();
            add(operation, operation.completedAt(), type, value(operation), error);
        }

        private void add(Operation operation, long at, String type, @Nullable Object value, @Nullable String error) {
            long place = history.placeOf(operation.index());
            Map<String, Object> more = more(operation);
            if (operation.output() != null
                    && !(operation.input() instanceof CompareAndSet)
                    && !operation.output().equals(HistoryAssembler.answer(operation.f(), operation.input(), value))) {
                more.put(ANSWER, operation.output());
            }
            receiver.accept(new JepsenEvent(
                    index++,
                    at,
                    type,
                    process(operation),
                    operation.f(),
                    keyed(operation, value),
                    null,
                    null,
                    error,
                    place == History.NOWHERE ? null : place,
                    more));
        }

        private Map<String, Object> more(Operation operation) {
            Map<String, Object> more = more();
            if (history.isFinal(operation.index())) {
                more.put(FINAL, true);
            }
            return more;
        }

        /** Returns the additional fields of any event: the provenance for the first one. */
        private Map<String, Object> more() {
            Map<String, Object> more = new LinkedHashMap<>();
            Provenance run = provenance;
            provenance = null;
            if (run != null) {
                more.put(WORKLOAD, run.workload());
                if (!run.options().isEmpty()) {
                    more.put(OPTIONS, run.options());
                }
                more.put(CHECKS, run.checks());
                Measurement measured = history.measurement();
                if (measured != null) {
                    more.put(MeasurementField.NAME, MeasurementField.of(measured));
                }
            }
            return more;
        }

        private static @Nullable Object value(Operation operation) {
            boolean decided = operation.output() instanceof Boolean && !(operation.input() instanceof CompareAndSet);
            boolean answers =
                    operation.input() == null || decided || operation.f().equals(HistoryAssembler.TRANSACTION);
            return answers && operation.output() != null ? operation.output() : operation.input();
        }

        private static @Nullable Object keyed(Operation operation, @Nullable Object value) {
            Object plain = value instanceof CompareAndSet change ? pair(change.from(), change.to()) : value;
            return operation.key() == null ? plain : pair(operation.key(), plain);
        }

        private static List<@Nullable Object> pair(@Nullable Object first, @Nullable Object second) {
            return Collections.unmodifiableList(Arrays.asList(first, second));
        }
    }
}

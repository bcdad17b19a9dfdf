package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The operations on one object.
 *
 * @param hasMarks whether the recording marks any of its operations as final
 * @param name the object in words, such as {@code key 3}; empty if the history has only one
 * @param operations those that may have taken effect, in the order of invocation
 * @param failed those that took no effect
 */
record ObjectHistory(
        History history, boolean hasMarks, String name, List<Interval> operations, List<Operation> failed) {

    /**
     * The reads that must show all acknowledged changes.
     *
     * @param areMarked whether the recording marks them as final
     * @param isSettled whether no change was acknowledged after any of them had begun
     * @param changes the acknowledged changes
     */
    record FinalReads(List<Interval> reads, boolean areMarked, boolean isSettled, List<Interval> changes) {
        /** The adjective for these reads in a sentence. */
        String kind() {
            return areMarked ? "final" : "last";
        }

        /**
         * Returns the finding if each read is possible. Reads that differ after the last change show no convergence, although a change
         * that took effect late may explain them.
         */
        Finding ifEqual(Function<Operation, Object> state, long count) {
            List<Interval> compared = reads.stream()
                    .filter(read -> changes.stream().noneMatch(read::precedes))
                    .toList();
            for (Interval read : compared) {
                Operation first = compared.get(0).operation();
                if (!state.apply(read.operation()).equals(state.apply(first))) {
                    return new Finding.Undecided(
                            "the final " + OperationText.name(first) + " and " + OperationText.name(read.operation())
                                    + " differ, perhaps because a change took effect late: read again after a longer pause");
                }
            }
            return new Finding.Kept(count, !areMarked);
        }
    }

    /** The objects of a history, in the order of their first operations. */
    static List<ObjectHistory> of(History history) {
        Map<Optional<Object>, ObjectHistory> objects = new LinkedHashMap<>();
        Set<Optional<Object>> marked = new LinkedHashSet<>();
        history.operations().stream()
                .filter(operation -> history.isFinal(operation.index()))
                .forEach(operation -> marked.add(Optional.ofNullable(operation.key())));
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.FAIL) {
                object(objects, marked, history, operation).failed().add(operation);
            }
        }
        for (Interval interval : Interval.of(history)) {
            object(objects, marked, history, interval.operation()).operations().add(interval);
        }
        return List.copyOf(objects.values());
    }

    private static ObjectHistory object(
            Map<Optional<Object>, ObjectHistory> objects,
            Set<Optional<Object>> marked,
            History history,
            Operation operation) {
        return objects.computeIfAbsent(
                Optional.ofNullable(operation.key()),
                key -> new ObjectHistory(
                        history,
                        marked.contains(key),
                        key.map(known -> "key " + ControlCharacters.escape(known.toString()))
                                .orElse(""),
                        new ArrayList<>(),
                        new ArrayList<>()));
    }

    /** The answered operations of one kind. */
    List<Interval> answered(Predicate<Operation> kind) {
        return operations.stream()
                .filter(interval -> interval.isAnswered() && kind.test(interval.operation()))
                .toList();
    }

    /** The reads that are marked as final, or else the one that was invoked last; none if nothing was read. */
    FinalReads finalReads(Predicate<Operation> isRead) {
        List<Interval> reads = answered(isRead);
        List<Interval> marked = reads.stream()
                .filter(read -> history.isFinal(read.operation().index()))
                .toList();
        List<Interval> changes = answered(isRead.negate());
        if (hasMarks) {
            // Even if they have all failed, no earlier read had to show every change.
            return new FinalReads(marked, true, true, changes);
        }
        List<Interval> last = reads.stream()
                .max(Comparator.comparingInt(Interval::invoked))
                .map(List::of)
                .orElse(List.of());
        boolean isSettled = last.stream().allMatch(read -> changes.stream().allMatch(change -> change.precedes(read)));
        return new FinalReads(last, false, isSettled, changes);
    }

    /**
     * Explains a value that a read returned although no earlier operation had written it.
     *
     * @param seen the start of the sentence, which says what the read returned
     * @param later the writes of the value that started after the read
     * @param verb the past tense of a write, such as {@code added}
     */
    Finding unwritten(
            Operation read, String seen, List<Interval> later, Predicate<Operation> writesValue, String verb) {
        if (!later.isEmpty()) {
            Operation write = later.get(0).operation();
            return new Finding.Broken(
                    Anomaly.FUTURE_READ,
                    seen + "but " + OperationText.nameAndClient(write) + " did not start until later",
                    List.of(read, write));
        }
        for (Operation write : failed) {
            if (writesValue.test(write)) {
                return new Finding.Broken(
                        Anomaly.GARBAGE_VALUE,
                        seen + "but " + OperationText.nameAndClient(write) + " had failed",
                        List.of(read, write));
            }
        }
        return new Finding.Broken(Anomaly.GARBAGE_VALUE, seen + "which no operation " + verb, List.of(read));
    }
}

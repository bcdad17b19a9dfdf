package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.model.QueueModels.PriorityQueueModel;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.check.model.QueueModels.StackModel;
import dev.orrery.sim.check.model.ValueOrder;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes wrong answers of queues, stacks and priority queues, which give out values one by one, and of lists, which are
 * read as a whole.
 */
record CollectionAnomalies(Conflict conflict) {

    /** A value was removed more often than it had been added. */
    Optional<Diagnosis> duplicateValue() {
        Map<Object, List<Operation>> taken = new LinkedHashMap<>();
        for (Interval interval : conflict.answered().stream()
                .sorted(Comparator.comparingInt(Interval::returned))
                .toList()) {
            for (Object value : takesOut(interval) ? OperationValues.observed(interval.operation()) : List.of()) {
                List<Operation> takers = taken.computeIfAbsent(value, v -> new ArrayList<>());
                takers.add(interval.operation());
                List<Interval> writers = conflict.writersUntil(value, interval);
                if (!writers.isEmpty() && takers.size() > writers.size()) {
                    return Optional.of(new Diagnosis(Anomaly.DUPLICATE_VALUE, duplicate(value, writers, takers)));
                }
            }
        }
        return Optional.empty();
    }

    private static String duplicate(Object value, List<Interval> writers, List<Operation> takers) {
        Operation writer = writers.get(0).operation();
        String brought =
                value + " was " + OperationText.pastParticiple(writer.f()) + " " + OperationText.times(writers.size());
        return takers.size() == 2
                ? brought + ", by " + OperationText.name(writer) + ", and returned twice, to "
                        + OperationText.nameAndClient(takers.get(0)) + " and to "
                        + OperationText.nameAndClient(takers.get(1))
                : brought + ", and returned " + OperationText.times(takers.size()) + ", the last time to "
                        + OperationText.nameAndClient(takers.get(takers.size() - 1));
    }

    private boolean takesOut(Interval interval) {
        Operation operation = interval.operation();
        return !conflict.model().isReadOnly(operation) && operation.input() == null;
    }

    /** A value was removed although another one, which comes before it, was still there. */
    Optional<Diagnosis> outOfOrder() {
        Operation taker = conflict.illegal().operation();
        if (!takesOut(conflict.illegal()) || taker.output() == null) {
            return Optional.empty();
        }
        List<Interval> its = conflict.writersUntil(taker.output(), conflict.illegal());
        for (Interval writer : conflict.answered()) {
            Object other = writer.operation().input();
            List<Interval> first = other == null || other.equals(taker.output()) ? List.of() : writersAhead(other, its);
            if (other != null && first.contains(writer) && mustRemain(other, first)) {
                Operation brought = writer.operation();
                return Optional.of(new Diagnosis(
                        Anomaly.OUT_OF_TURN,
                        OperationText.nameAndClient(taker) + " returned " + taker.output() + ", although " + other
                                + ", which " + OperationText.name(brought) + " had "
                                + OperationText.pastParticiple(brought.f()) + precedence() + ", was still there"));
            }
        }
        return Optional.empty();
    }

    /** The collection was reported empty although it cannot have been. */
    Optional<Diagnosis> emptyAnswer() {
        Operation taker = conflict.illegal().operation();
        boolean isCollection = conflict.kind() instanceof QueueModel
                || conflict.kind() instanceof StackModel
                || conflict.kind() instanceof PriorityQueueModel;
        if (!isCollection || taker.output() != null) {
            return Optional.empty();
        }
        for (Interval writer : conflict.answered()) {
            for (Object value : conflict.written(writer)) {
                List<Interval> there = writersAhead(value, List.of());
                if (there.size() > 1 && mustRemain(value, there)) {
                    return Optional.of(new Diagnosis(
                            Anomaly.LOST_VALUE,
                            OperationText.nameAndClient(taker) + " returned nothing, although " + value
                                    + " had been "
                                    + OperationText.pastParticiple(
                                            writer.operation().f())
                                    + " " + OperationText.times(there.size())
                                    + " before it started, and removed fewer times"));
                }
            }
        }
        return Optional.empty();
    }

    /** The writers that certainly added a value before the wrong answer, and ahead of all the other writers given. */
    private List<Interval> writersAhead(Object value, List<Interval> others) {
        return conflict.writers(value).stream()
                .filter(writer -> writer.isAnswered() && writer.precedes(conflict.illegal()))
                .filter(writer -> others.stream().allMatch(other -> comesFirst(writer, other)))
                .toList();
    }

    private boolean comesFirst(Interval one, Interval other) {
        return (conflict.kind() instanceof QueueModel && one.precedes(other))
                || (conflict.kind() instanceof StackModel && other.precedes(one))
                || (conflict.kind() instanceof PriorityQueueModel && isLess(one.operation(), other.operation()));
    }

    private static boolean isLess(Operation one, Operation other) {
        return one.input() != null
                && other.input() != null
                && ValueOrder.INSTANCE.compare(one.input(), other.input()) < 0;
    }

    /** The reason why a value comes first, as a phrase. */
    private String precedence() {
        return conflict.kind() instanceof QueueModel
                ? " earlier"
                : conflict.kind() instanceof StackModel ? " later" : " and which is smaller";
    }

    /** Whether a value was added more often than it can have been removed before the wrong answer. */
    private boolean mustRemain(Object value, List<Interval> writers) {
        List<Interval> takers = conflict.object().stream()
                .filter(this::takesOut)
                .filter(taker ->
                        !taker.isAnswered() || value.equals(taker.operation().output()))
                .toList();
        long known = takers.stream().filter(Interval::isAnswered).count();
        // Each removal known to have taken this value, even later, leaves one less for removals with an unknown result.
        long others = Math.max(0, conflict.writers(value).size() - known);
        List<Interval> before = takers.stream()
                .filter(taker -> taker.invoked() < conflict.illegal().returned())
                .toList();
        long knownBefore = before.stream().filter(Interval::isAnswered).count();
        return writers.size() > knownBefore + Math.min(others, before.size() - knownBefore);
    }

    /** A list was read with more copies of an element than had been added. */
    Optional<Diagnosis> repeatedElement() {
        Operation read = conflict.illegal().operation();
        for (Object element : conflict.model().isReadOnly(read) ? OperationValues.observed(read) : List.of()) {
            int there = Collections.frequency(list(read), element);
            List<Interval> writers = conflict.writersUntil(element, conflict.illegal());
            int brought = writers.stream()
                    .mapToInt(writer -> occurrences(element, writer.operation().input()))
                    .sum();
            if (there > brought && brought > 0) {
                String f = writers.get(0).operation().f();
                return Optional.of(new Diagnosis(
                        Anomaly.DUPLICATE_VALUE,
                        OperationText.nameAndClient(read) + " returned " + OperationText.value(read.output())
                                + " with " + element + " in it " + OperationText.times(there) + ", which was "
                                + OperationText.pastParticiple(f) + " only "
                                + OperationText.times(brought)));
            }
        }
        return Optional.empty();
    }

    /** Two neighbouring elements of a list are in the opposite order of their appends. */
    Optional<Diagnosis> swappedElements() {
        Operation read = conflict.illegal().operation();
        List<?> list = list(read);
        for (int i = 1; i < list.size(); i++) {
            Object early = list.get(i - 1);
            Object late = list.get(i);
            List<Interval> earlies = conflict.writersUntil(early, conflict.illegal());
            List<Interval> lates = conflict.writersUntil(late, conflict.illegal());
            boolean isSwapped = earlies.stream().allMatch(one -> lates.stream().allMatch(other -> other.precedes(one)));
            if (isSwapped && !earlies.isEmpty() && !lates.isEmpty()) {
                Operation first = lates.get(0).operation();
                return Optional.of(new Diagnosis(
                        Anomaly.OUT_OF_TURN,
                        OperationText.nameAndClient(read) + " returned " + OperationText.value(list) + " with "
                                + early + " before " + late + ", although " + OperationText.nameAndClient(first)
                                + " had " + OperationText.pastParticiple(first.f()) + " " + late + " before "
                                + OperationText.name(earlies.get(0).operation()) + " started"));
            }
        }
        return Optional.empty();
    }

    /** A list that only grows no longer began with what an earlier read had answered. */
    Optional<Diagnosis> changedPrefix() {
        Operation read = conflict.illegal().operation();
        List<?> list = list(read);
        boolean grows = conflict.object().stream()
                .noneMatch(interval -> conflict.model().overwrites(interval.operation()));
        for (Interval earlier : grows ? conflict.answered() : List.<Interval>of()) {
            List<?> before = list(earlier.operation());
            if (earlier.precedes(conflict.illegal()) && !isPrefix(before, list)) {
                return Optional.of(new Diagnosis(
                        isPrefix(list, before) ? Anomaly.STALE_READ : Anomaly.OUT_OF_TURN,
                        OperationText.nameAndClient(read) + " returned " + OperationText.value(list) + " after "
                                + OperationText.nameAndClient(earlier.operation()) + " had returned "
                                + OperationText.value(before) + ", which must remain a prefix of an append-only list"));
            }
        }
        return Optional.empty();
    }

    private static boolean isPrefix(List<?> some, List<?> all) {
        return some.size() <= all.size() && some.equals(all.subList(0, some.size()));
    }

    private static int occurrences(Object element, @Nullable Object input) {
        return input instanceof Collection<?> all ? Collections.frequency(all, element) : 1;
    }

    private static List<?> list(Operation read) {
        return read.output() instanceof List<?> list ? list : List.of();
    }
}

package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** At-least-once delivery of a queue. If a dequeue of unknown outcome may have taken a missing value, the delivery is undecided. */
final class QueueDelivery implements EventualProperty {
    private static final int MAX_SHOWN = 5;

    @Override
    public String name() {
        return "eventual";
    }

    @Override
    public Finding check(ObjectHistory object) {
        Map<Object, List<Interval>> enqueues = new LinkedHashMap<>();
        for (Interval interval : object.operations()) {
            Operation operation = interval.operation();
            if (isEnqueue(operation) && operation.input() != null) {
                enqueues.computeIfAbsent(operation.input(), value -> new ArrayList<>())
                        .add(interval);
            } else if (isEnqueue(operation) || !isTake(operation)) {
                throw new IllegalArgumentException("operation " + operation.index() + ", " + operation.f()
                        + ", is not an enqueue of a value, a dequeue or a drain");
            }
        }
        Map<Object, Integer> taken = new LinkedHashMap<>();
        for (Interval take : object.answered(QueueDelivery::isTake)) {
            for (Object value : values(take.operation())) {
                taken.merge(value, 1, Integer::sum);
                List<Interval> sources = enqueues.getOrDefault(value, List.of());
                if (sources.stream().noneMatch(source -> source.invoked() < take.returned())) {
                    return foreign(object, take.operation(), value, sources);
                }
            }
        }
        return checkLostValues(object, enqueues, taken);
    }

    private static Finding checkLostValues(
            ObjectHistory object, Map<Object, List<Interval>> enqueues, Map<Object, Integer> taken) {
        List<Operation> lost = new ArrayList<>();
        long acknowledged = 0;
        for (Map.Entry<Object, List<Interval>> enqueue : enqueues.entrySet()) {
            List<Interval> certain =
                    enqueue.getValue().stream().filter(Interval::isAnswered).toList();
            acknowledged += certain.size();
            int delivered = Math.min(certain.size(), taken.getOrDefault(enqueue.getKey(), 0));
            certain.subList(delivered, certain.size()).forEach(interval -> lost.add(interval.operation()));
        }
        if (lost.isEmpty()) {
            return new Finding.Kept(acknowledged);
        }
        Interval emptied = emptied(object);
        List<Operation> unknown = object.operations().stream()
                .filter(interval -> !interval.isAnswered() && (emptied == null || !emptied.precedes(interval)))
                .map(Interval::operation)
                .filter(QueueDelivery::isTake)
                .toList();
        List<Object> values =
                lost.stream().map(Operation::input).map(Object.class::cast).toList();
        String missing = OperationText.list(values) + (values.size() == 1 ? " was" : " were") + " never dequeued";
        if (lost.size() <= unknown.size() || unknown.stream().anyMatch(QueueDelivery::isDrain)) {
            return new Finding.Undecided(missing + " and may be lost, but the outcome of "
                    + OperationText.nameAndClient(unknown.get(0)) + " is unknown");
        }
        if (emptied == null) {
            return new Finding.Undecided(missing
                    + ", but the queue was not drained after the last enqueue, so it"
                    + " may still contain " + (values.size() == 1 ? "that" : "them"));
        }
        List<Operation> shown = new ArrayList<>();
        lost.stream().limit(MAX_SHOWN).forEach(shown::add);
        shown.add(emptied.operation());
        Operation first = lost.get(0);
        return new Finding.Broken(
                Anomaly.LOST_VALUE,
                missing + ", although " + OperationText.nameAndClient(first)
                        + " was acknowledged, and " + OperationText.nameAndClient(emptied.operation())
                        + " found the queue empty at the end",
                shown);
    }

    /** An operation that found the queue empty after the last acknowledged enqueue; null if there is none. */
    private static @Nullable Interval emptied(ObjectHistory object) {
        List<Interval> enqueues = object.answered(QueueDelivery::isEnqueue);
        return object
                .answered(operation -> isDrain(operation) || (isTake(operation) && operation.output() == null))
                .stream()
                .filter(empty -> enqueues.stream().allMatch(enqueue -> enqueue.precedes(empty)))
                .findFirst()
                .orElse(null);
    }

    private static Finding foreign(ObjectHistory object, Operation take, Object value, List<Interval> later) {
        String answered = OperationText.nameAndClient(take) + " returned " + OperationText.value(value) + ", ";
        return object.unwritten(take, answered, later, put -> isEnqueue(put) && value.equals(put.input()), "enqueued");
    }

    @Override
    public String evidence(long count) {
        return Counted.of(count, "acknowledged value") + " delivered, and no value that was not enqueued";
    }

    private static boolean isEnqueue(Operation operation) {
        return operation.f().equals("enqueue");
    }

    private static boolean isTake(Operation operation) {
        return operation.f().equals("dequeue") || isDrain(operation);
    }

    private static boolean isDrain(Operation operation) {
        return operation.f().equals("drain");
    }

    private static Collection<?> values(Operation take) {
        if (take.output() == null) {
            return List.of();
        }
        return isDrain(take) && take.output() instanceof Collection<?> all ? all : List.of(take.output());
    }
}

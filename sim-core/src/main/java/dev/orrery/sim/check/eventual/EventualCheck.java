package dev.orrery.sim.check.eventual;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.eventual.EventualProperty.Finding;
import dev.orrery.sim.check.explain.ExplanationText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks each object of a history for a property that is weaker than linearizability. */
public final class EventualCheck implements HistoryCheck {
    private final EventualProperty property;

    private EventualCheck(EventualProperty property) {
        this.property = property;
    }

    /**
     * Sets whose final reads hold every element that was acknowledged or read earlier, and none that was not added: {@code add} or
     * {@code broadcast} of an element, {@code read} of all.
     */
    public static EventualCheck ofSets() {
        return new EventualCheck(new ConvergingSet());
    }

    /** Counters whose final reads are a possible sum: {@code add}, {@code increment}, {@code decrement}, {@code read}. */
    public static EventualCheck ofCounters() {
        return new EventualCheck(new ConvergingCounter());
    }

    /**
     * Queues that deliver every acknowledged value at least once, in any order, and none that was not enqueued: {@code enqueue},
     * {@code dequeue}, and {@code drain}, which dequeues until the queue is empty.
     */
    public static EventualCheck ofQueues() {
        return new EventualCheck(new QueueDelivery());
    }

    /** Generators that never give out an identifier twice: {@code generate}. */
    public static EventualCheck ofIdentifiers() {
        return new EventualCheck(new UniqueIdentifiers());
    }

    /**
     * Logs, one for each key, whose messages are polled in order, each once, and none lost: {@code send}, {@code poll}, {@code
     * assign} and {@code subscribe} as in Jepsen's workload {@code kafka}.
     */
    public static EventualCheck ofLogs() {
        return new EventualCheck(new OrderedLogs());
    }

    @Override
    public String name() {
        return property.name();
    }

    @Override
    public @Nullable HistoryWatch watch() {
        return property.watch();
    }

    @Override
    public CheckResult check(History history) {
        long count = 0;
        boolean isOnlyLastRead = false;
        String undecided = "";
        for (ObjectHistory object : ObjectHistory.of(history)) {
            Finding finding = property.check(object);
            switch (finding) {
                case Finding.Broken broken -> {
                    return violation(history, object, broken);
                }
                case Finding.Kept kept -> {
                    count += kept.count();
                    isOnlyLastRead |= kept.isOnlyLastRead();
                }
                case Finding.Undecided open -> {
                    if (undecided.isEmpty()) {
                        undecided = (object.name().isEmpty() ? "" : object.name() + ": ") + open.why();
                    }
                }
            }
        }
        if (!undecided.isEmpty()) {
            return CheckResult.inconclusive(name(), undecided);
        }
        String scope = isOnlyLastRead ? "; no read is marked as final, so only the last read had to be complete" : "";
        String reason = property.notExercised(count);
        return count == 0
                ? CheckResult.inconclusive(
                        name(),
                        "no acknowledged update is followed by a read, so there is nothing to check: end the history with a successful read")
                : CheckResult.pass(name(), property.evidence(count) + scope + withoutFinalRead(history))
                        .notExercisedIf(reason != null, String.valueOf(reason));
    }

    /** Returns a clause about the clients whose final reads all failed; empty if there are none. */
    private static String withoutFinalRead(History history) {
        Map<String, Boolean> hasRead = new TreeMap<>();
        history.operations().stream()
                .filter(operation -> history.isFinal(operation.index()))
                .forEach(read ->
                        hasRead.merge(read.client(), read.outcome() == Operation.Outcome.OK, Boolean::logicalOr));
        hasRead.values().removeIf(Boolean::booleanValue);
        return hasRead.isEmpty() ? "" : "; no final read by " + String.join(" or ", hasRead.keySet()) + " succeeded";
    }

    private CheckResult violation(History history, ObjectHistory object, Finding.Broken broken) {
        List<Integer> operations = broken.operations().stream()
                .map(Operation::index)
                .distinct()
                .sorted()
                .toList();
        Explanation explanation = new Explanation(
                broken.anomaly(),
                broken.sentence(),
                object.name(),
                operations,
                List.of(),
                broken.operations().get(0).index(),
                List.of(),
                "",
                List.of());
        return CheckResult.fail(name(), ExplanationText.text(explanation, history), explanation);
    }
}

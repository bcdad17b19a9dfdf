package dev.orrery.scenarios.run.measure;

import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The times until the elements of a set are seen everywhere: from the acknowledgement of each to the beginning of the last read that lacks it. Jepsen
 * calls them stable latencies.
 */
final class StableLatencies {
    private StableLatencies() {}

    /**
     * Returns the latencies in nanoseconds, in no order; none if the set was never read.
     *
     * @param operations in the order of their invocations
     * @param isMeasured selects the additions
     */
    static LongStream of(List<Operation> operations, Predicate<Operation> isMeasured) {
        List<Operation> answered =
                operations.stream().filter(each -> each.outcome() == Outcome.OK).toList();
        List<Operation> open = new ArrayList<>(answered.stream()
                .filter(each -> each.f().equals("broadcast") || each.f().equals("add"))
                .filter(isMeasured)
                .toList());
        LongStream.Builder latencies = LongStream.builder();
        boolean isRead = false;
        for (int i = answered.size() - 1; i >= 0 && !open.isEmpty(); i--) {
            Operation read = answered.get(i);
            if (read.f().equals("read")) {
                isRead = true;
                Set<Object> found =
                        read.output() instanceof Collection<?> elements ? new HashSet<>(elements) : new HashSet<>();
                Predicate<Operation> isLacking = add -> !found.contains(add.input());
                open.stream()
                        .filter(isLacking)
                        .forEach(add -> latencies.add(Math.max(0, read.invokedAt() - add.completedAt())));
                open.removeIf(isLacking);
            }
        }
        if (isRead) {
            open.forEach(add -> latencies.add(0));
        }
        return latencies.build();
    }
}

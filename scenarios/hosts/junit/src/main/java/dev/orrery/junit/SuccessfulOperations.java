package dev.orrery.junit;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The rule that each kind of operation succeeds at least once. If no read ever succeeds, for example, the history checks say nothing about the writes. */
final class SuccessfulOperations {
    /** Fewer operations may all fail by chance, because they all ran during faults. */
    private static final int MIN_FAILURES = 10;

    private SuccessfulOperations() {}

    /**
     * Throws an {@link AssertionError} if all operations of one kind failed.
     *
     * @param exempt the kinds that need not succeed
     */
    static void require(History history, Set<String> exempt) {
        Map<String, List<Operation>> kinds = history.operations().stream()
                .filter(operation -> operation.outcome() != Operation.Outcome.OPEN && !exempt.contains(operation.f()))
                .collect(Collectors.groupingBy(Operation::f, TreeMap::new, Collectors.toList()));
        kinds.forEach((f, operations) -> {
            if (operations.size() >= MIN_FAILURES
                    && operations.stream().noneMatch(each -> each.outcome() == Operation.Outcome.OK)) {
                throw new AssertionError(
                        "none of the " + operations.size() + " '" + f + "' operations succeeded; the last error was: "
                                + operations.get(operations.size() - 1).error()
                                + "\n  If you expect this, call trial.mayNeverSucceed(\"" + f + "\")");
            }
        });
    }
}

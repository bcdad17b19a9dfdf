package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.ValueText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds anomalies in histories of pairs, in which only one operation on each pair, which is its key, may succeed. The answer of another one is false.
 *
 * <ul>
 *   <li>An {@code insert} looks for both rows of a pair, and inserts one of them if there is none. If both succeed, there are phantoms (Adya's G2;
 *       Jepsen's {@code adya} workload).
 *   <li>A {@code withdraw} reads both accounts of a pair, and takes more than half of their total from one of them. If both succeed, it is a write
 *       skew.
 * </ul>
 */
final class PairAnomalies {
    private PairAnomalies() {}

    /**
     * Finds all anomalies of a history.
     *
     * @throws MalformedTransaction if an operation does not name a pair
     */
    static Findings findAnomalies(History history) throws MalformedTransaction {
        Findings findings = new Findings();
        Map<Object, Operation> succeeded = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            boolean inserts = operation.f().equals("insert");
            if (!inserts && !operation.f().equals("withdraw")) {
                continue;
            }
            Object pair = operation.key();
            if (pair == null) {
                throw new MalformedTransaction(
                        operation.index(),
                        "has " + ValueText.of(operation.input()) + " where [pair [" + (inserts ? "id" : "amount")
                                + " nil]] is expected");
            }
            if (operation.outcome() == Outcome.OK && !Boolean.FALSE.equals(operation.output())) {
                Operation first = succeeded.putIfAbsent(pair, operation);
                if (first != null) {
                    findings.add(
                            inserts ? Anomaly.G2 : Anomaly.G2_ITEM,
                            () -> name(first) + " and " + name(operation)
                                    + (inserts
                                            ? " both inserted a row into the pair "
                                            : " both withdrew from the pair of accounts ")
                                    + ValueText.of(pair)
                                    + (inserts
                                            ? ", after each had found none"
                                            : ", which had enough for only one of them"),
                            operation.index(),
                            first.index());
                }
            }
        }
        return findings;
    }

    private static String name(Operation operation) {
        return "operation " + operation.index() + " of " + operation.client();
    }
}

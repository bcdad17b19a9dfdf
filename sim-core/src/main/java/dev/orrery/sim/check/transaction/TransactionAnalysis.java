package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Finding;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.isolation.Ordering;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.history.History;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All transaction anomalies in a history, regardless of the isolation level being checked.
 *
 * @param findings the first few occurrences of each anomaly, most severe first
 * @param counts the number of occurrences of each anomaly; for cycles, the number of strongly connected components that contain such a
 *     cycle
 * @param doubts the reasons why anomalies may have been missed
 * @param undecided the anomalies that the search could neither confirm nor rule out within its budget
 * @param strongest the strongest ordering that the history records
 */
public record TransactionAnalysis(
        List<Finding> findings,
        Map<Anomaly, Integer> counts,
        List<String> doubts,
        List<Anomaly> undecided,
        Ordering strongest) {
    public TransactionAnalysis {
        findings = List.copyOf(findings);
        doubts = List.copyOf(doubts);
        undecided = List.copyOf(undecided);
    }

    /**
     * Finds all anomalies in a history.
     *
     * @throws MalformedTransaction if an operation does not fit the model
     */
    public static TransactionAnalysis of(TransactionModel model, History history) throws MalformedTransaction {
        return of(model, history, SearchLimits.DEFAULT);
    }

    /** Finds all anomalies of a history, with a budget for the search for an order of versions. */
    static TransactionAnalysis of(TransactionModel model, History history, SearchLimits limits)
            throws MalformedTransaction {
        return of(model, history, model.findAnomalies(history, limits));
    }

    /** Summarises the anomalies that were found in a history. */
    static TransactionAnalysis of(TransactionModel model, History history, Findings findings) {
        Ordering strongest = model.strongestOrdering();
        return new TransactionAnalysis(
                findings.examples(),
                findings.counts(),
                findings.doubts(),
                findings.undecided(),
                strongest == Ordering.REAL_TIME && !history.isTimed() ? Ordering.SESSION : strongest);
    }

    /** Returns the findings that refute the given level, most severe first. The list is empty if there are none. */
    public List<Finding> against(IsolationLevel level) {
        return findings.stream()
                .filter(finding -> finding.anomaly().refutes(level))
                .toList();
    }

    /** Returns whether the search determined if the given level is violated. */
    public boolean isDecided(IsolationLevel level) {
        return undecided.stream().noneMatch(anomaly -> anomaly.refutes(level));
    }

    /** Returns the strongest levels that were decided and not refuted. The list is empty if even the weakest level is refuted. */
    public List<IsolationLevel> strongestLevels() {
        return IsolationLevel.strongest(IsolationLevel.all().stream()
                .filter(level -> strongest.implies(level.ordering()) && isDecided(level))
                .filter(level -> counts.keySet().stream().noneMatch(anomaly -> anomaly.refutes(level)))
                .toList());
    }

    /** Returns the strongest levels that were neither refuted nor decided within the budget. */
    public List<IsolationLevel> undecidedLevels() {
        return IsolationLevel.strongest(IsolationLevel.all().stream()
                .filter(level -> strongest.implies(level.ordering()) && !isDecided(level))
                .filter(level -> counts.keySet().stream().noneMatch(anomaly -> anomaly.refutes(level)))
                .toList());
    }

    /** Returns the anomalies with their counts, such as {@code G1a, 3 lost-update}, or {@code nothing} if there are none. */
    public String countsInWords() {
        if (counts.isEmpty()) {
            return "nothing";
        }
        return counts.entrySet().stream()
                .map(entry -> (entry.getValue() == 1 ? "" : entry.getValue() + " ")
                        + entry.getKey().text())
                .collect(Collectors.joining(", "));
    }
}

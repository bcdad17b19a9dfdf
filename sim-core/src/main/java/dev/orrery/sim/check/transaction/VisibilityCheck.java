package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Finding;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks which writes transactions see, at levels below snapshot isolation. The transactions of each session keep their order, as in the
 * definitions of Biswas and Enea (On the complexity of checking transactional consistency, OOPSLA 2019).
 */
public final class VisibilityCheck implements HistoryCheck {

    /** A level. */
    public enum Level {
        /** Transactions see all writes of another one, or none. */
        READ_ATOMIC(
                "read-atomic",
                "A transaction that sees one write of another transaction sees all of its writes, or"
                        + " later ones. It also sees the earlier writes of its own session."),
        /** Transactions read snapshots, but may overwrite each other's updates. */
        PREFIX(
                "prefix",
                "Prefix consistency: each transaction reads a snapshot that is a prefix of a single"
                        + " order of all transactions. Unlike under snapshot isolation, concurrent transactions"
                        + " may both overwrite the same value.");

        private final String text;
        private final String description;

        Level(String text, String description) {
            this.text = text;
            this.description = description;
        }

        /** Returns the name, in lower case with hyphens. */
        public String text() {
            return text;
        }

        /** Returns the guarantee in plain words. */
        public String description() {
            return description;
        }

        /** Returns the level of this name, in upper or lower case; empty if there is none. */
        public static Optional<Level> named(String name) {
            return Arrays.stream(values())
                    .filter(level -> level.text.equals(name.toLowerCase(Locale.ROOT)))
                    .findFirst();
        }
    }

    /** The anomalies that single reads show, whatever the order of transactions. */
    private static final Set<Anomaly> OF_READS = EnumSet.of(
            Anomaly.GARBAGE_READ,
            Anomaly.DUPLICATE_ELEMENTS,
            Anomaly.INCOMPATIBLE_ORDER,
            Anomaly.G1A,
            Anomaly.DIRTY_UPDATE,
            Anomaly.G1B,
            Anomaly.FUTURE_READ,
            Anomaly.INTERNAL);

    private final Level level;
    private final SearchBudget budget;

    /** Creates a check with a budget for the search for an order. */
    public VisibilityCheck(Level level, SearchBudget budget) {
        this.level = level;
        this.budget = budget;
    }

    /** Creates a check with the default budget. */
    public VisibilityCheck(Level level) {
        this(level, SearchBudget.of(SearchLimits.DEFAULT.steps()));
    }

    @Override
    public String name() {
        return level.text();
    }

    @Override
    public @Nullable String unmetNeed(Set<String> operations) {
        return MicroOperation.unmetNeed(operations);
    }

    @Override
    public CheckResult check(History history) {
        return Deletes.decide(history, /* isStrict= */ false, this::checkKnownReads);
    }

    private CheckResult checkKnownReads(History history) {
        TransactionModel model = TransactionModel.of(history);
        if (model != TransactionModel.LIST_APPEND && model != TransactionModel.RW_REGISTER) {
            return CheckResult.inconclusive(
                    name(), "this is a history of " + model.text() + ", not of lists or registers");
        }
        int answered = history.count(Outcome.OK);
        if (answered == 0) {
            return CheckResult.inconclusive(
                    name(),
                    "none of the " + history.size() + " transactions has a known result, so there is nothing to check");
        }
        try {
            SearchLimits least =
                    new SearchLimits(IsolationLevel.named("read-committed").orElseThrow(), 1, budget.bytes());
            TransactionAnalysis analysis = TransactionAnalysis.of(model, history, least);
            for (Finding finding : analysis.findings()) {
                if (OF_READS.contains(finding.anomaly())) {
                    return CheckResult.fail(name(), finding.message(), finding.operations())
                            .ofKind(finding.anomaly().text());
                }
            }
            if (!analysis.doubts().isEmpty()) {
                return CheckResult.inconclusive(name(), analysis.doubts().get(0));
            }
            TransactionLog log = TransactionLog.of(history);
            CheckResult result = level == Level.READ_ATOMIC
                    ? new ReadAtomicOrder(log).check(name())
                    : new SplitTransactions(log, model).check(name(), budget);
            return result.outcome() == CheckResult.Outcome.PASS
                    ? CheckResult.pass(
                                    name(),
                                    Counted.of(answered, "transaction shows", "transactions show") + " no violation")
                            .notExercisedIf(!TransactionLog.hasCommittedRead(history), TransactionCheck.NO_READ)
                    : result;
        } catch (MalformedTransaction malformed) {
            return CheckResult.inconclusive(
                    name(), "this is not a history of " + model.text() + ": " + malformed.getMessage());
        }
    }
}

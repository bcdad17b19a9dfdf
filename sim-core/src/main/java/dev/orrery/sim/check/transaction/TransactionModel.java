package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.inference.PredicateReads;
import dev.orrery.sim.check.transaction.isolation.Ordering;
import dev.orrery.sim.check.transaction.lists.ListTransactions;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.check.transaction.registers.RegisterTransactions;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The data model of the transactions in a history. */
public enum TransactionModel {
    /** Lists, to which each element is appended only once: {@code [:append x 5]}, {@code [:r x [3 5]]}. */
    LIST_APPEND("list-append") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return PredicateReads.findAnomalies(history, log -> ListTransactions.findAnomalies(log, limits));
        }
    },
    /** Registers, to which each value is written only once: {@code [:w x 5]}, {@code [:r x 5]}. */
    RW_REGISTER("rw-register") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return PredicateReads.findAnomalies(history, log -> RegisterTransactions.findAnomalies(log, limits));
        }
    },
    /** Registers that are each written once, and read in groups: {@code [[:r x 1] [:r y nil]]}. */
    LONG_FORK("long-fork") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return RegisterTransactions.findAnomaliesAndLongForks(TransactionLog.of(history), limits);
        }
    },
    /** Bank accounts, with transfers between accounts and reads of all balances in one transaction. */
    BANK("bank") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return BankAnomalies.findAnomalies(history, limits);
        }
    },
    /** Pairs of rows, of which at most one may exist: {@code insert} of {@code [pair [id nil]]} or {@code [pair [nil id]]}. */
    PREDICATE("predicate") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return PairAnomalies.findAnomalies(history);
        }
    },
    /** Pairs of accounts, overdrawn only if both withdraw: {@code withdraw} of {@code [pair [amount nil]]} or {@code [pair [nil amount]]}. */
    WRITE_SKEW("write-skew") {
        @Override
        Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction {
            return PairAnomalies.findAnomalies(history);
        }
    };

    private final String text;

    TransactionModel(String text) {
        this.text = text;
    }

    /** Detects the data model of a history from its operations, such as list appends or balance reads. The default is {@link #RW_REGISTER}. */
    public static TransactionModel of(History history) {
        TransactionModel model = RW_REGISTER;
        for (Operation operation : history.operations()) {
            if (operation.f().equals("transfer") || operation.output() instanceof Map) {
                return BANK;
            }
            if (operation.f().equals("insert")) {
                return PREDICATE;
            }
            if (operation.f().equals("withdraw")) {
                return WRITE_SKEW;
            }
            if (operation.f().equals("txn") && hasAppends(operation.input())) {
                return LIST_APPEND;
            }
            if (operation.f().equals("txn") && hasLists(operation.output())) {
                model = LIST_APPEND;
            }
        }
        return model;
    }

    private static boolean hasAppends(@Nullable Object transaction) {
        return hasPart(transaction, parts -> Keyword.nameOf(parts.get(0)).equals("append"));
    }

    private static boolean hasLists(@Nullable Object transaction) {
        return hasPart(
                transaction, parts -> parts.get(parts.size() - 1) instanceof List && !(parts.get(1) instanceof List));
    }

    private static boolean hasPart(@Nullable Object transaction, Predicate<List<?>> sought) {
        return transaction instanceof List<?> micros
                && micros.stream()
                        .anyMatch(micro -> micro instanceof List<?> parts && !parts.isEmpty() && sought.test(parts));
    }

    /** Returns the name, in lower case with hyphens. */
    public String text() {
        return text;
    }

    /** Returns the strongest transaction ordering that histories of this model can reveal. The bank and pair models reveal no ordering. */
    public Ordering strongestOrdering() {
        return this == BANK || this == PREDICATE || this == WRITE_SKEW ? Ordering.NONE : Ordering.REAL_TIME;
    }

    /**
     * Finds all anomalies of a history.
     *
     * @param limits the budget of the search for an order of versions, if the history does not show it
     */
    abstract Findings findAnomalies(History history, SearchLimits limits) throws MalformedTransaction;
}

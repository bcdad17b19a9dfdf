package dev.orrery.sim.check.session;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.transaction.Deletes;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.check.transaction.log.MicroOperation.Kind;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.Provenance;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A check of a session guarantee. A session corresponds to a process in the history, and ends when an operation has an unknown outcome. The
 * package documentation lists the assumptions that apply when the version order is unknown.
 *
 * <p>The check supports register histories, with single operations or transactions, multi-value registers, and
 * histories of transactions on lists. A key is
 * ignored if the same value was written to it twice, or if two reads of a list contradict each other. The result is
 * then inconclusive, unless another key shows a violation.
 */
public final class SessionCheck implements HistoryCheck {
    private final SessionGuarantee guarantee;

    private SessionCheck(SessionGuarantee guarantee) {
        this.guarantee = guarantee;
    }

    /** Creates a check for the given guarantee. */
    public static SessionCheck of(SessionGuarantee guarantee) {
        return new SessionCheck(guarantee);
    }

    @Override
    public String name() {
        return guarantee.text();
    }

    @Override
    public @Nullable String unmetNeed(Set<String> operations) {
        return MicroOperation.unmetNeed(operations);
    }

    @Override
    public CheckResult check(History history) {
        return check(history, history::placeOf);
    }

    /** Checks a history, using the version order that the system reports for a register if that order explains the reads. */
    @Override
    public CheckResult check(History history, Witness witness) {
        return isMultiValue(history)
                ? checkKnownReads(history, witness, true)
                : Deletes.decide(history, /* isStrict= */ false, matched -> checkKnownReads(matched, witness, false));
    }

    private static boolean isMultiValue(History history) {
        Provenance run = history.provenance();
        try {
            return (run != null && run.workload().equals("mv-register"))
                    || TransactionLog.of(history).hasSiblings();
        } catch (MalformedTransaction reportedLater) {
            return false;
        }
    }

    private CheckResult checkKnownReads(History history, Witness witness, boolean isMultiValue) {
        int answered = history.count(Outcome.OK);
        if (answered == 0) {
            return CheckResult.inconclusive(
                    name(),
                    "none of the " + history.size() + " operations got a response, so there is nothing to check");
        }
        try {
            TransactionLog log = TransactionLog.of(history);
            Versions versions = isMultiValue ? new SiblingVersions(log) : versions(log, witness);
            Optional<SessionOrderCheck.Violation> violation = new ThinAirReads(log).violation();
            String doubt = versions.doubt();
            if (violation.isEmpty() && versions instanceof SiblingVersions siblings) {
                violation = siblings.violation(guarantee);
            }
            if (violation.isEmpty() && guarantee == SessionGuarantee.CAUSAL) {
                CausalOrder causality = new CausalOrder(versions);
                violation = causality.violation();
                doubt = doubt == null ? causality.doubt() : doubt;
            }
            // Causal consistency implies the other guarantees.
            for (SessionGuarantee implied : SessionGuarantee.values()) {
                if (violation.isEmpty()
                        && implied != SessionGuarantee.CAUSAL
                        && (implied == guarantee || guarantee == SessionGuarantee.CAUSAL)) {
                    violation = new SessionOrderCheck(versions).violation(implied);
                }
            }
            if (violation.isPresent()) {
                return CheckResult.fail(
                                name(),
                                violation.get().message(),
                                violation.get().operations())
                        .ofKind(violation.get().kind());
            }
            return doubt != null
                    ? CheckResult.inconclusive(name(), doubt)
                    : CheckResult.pass(
                                    name(),
                                    Counted.of(answered, "completed operation") + (answered == 1 ? " shows" : " show")
                                            + " no violation")
                            .notExercisedIf(!TransactionLog.hasCommittedRead(history), "no read completed")
                            .notExercisedIf(!hasPair(log), withoutPair());
        } catch (MalformedTransaction malformed) {
            return CheckResult.inconclusive(
                    name(), "this check supports only lists and registers: " + malformed.getMessage());
        }
    }

    private static Versions versions(TransactionLog log, Witness witness) throws MalformedTransaction {
        boolean lists = false;
        for (int micro = 0; micro < log.micros(); micro++) {
            lists |= log.kind(micro) == Kind.APPEND || log.value(micro) instanceof List;
        }
        if (!lists) {
            return new RegisterVersions(log, witness);
        }
        for (int micro = 0; micro < log.micros(); micro++) {
            boolean isList = log.value(micro) == null || log.value(micro) instanceof List;
            if (log.kind(micro) == Kind.WRITE || (log.kind(micro) == Kind.READ && !isList)) {
                throw log.malformed(micro, "an append or a list read");
            }
        }
        return new ListVersions(log);
    }

    /** Returns whether a session has two operations on one key that the guarantee orders. Causality also orders those of different sessions. */
    private boolean hasPair(TransactionLog log) {
        if (guarantee == SessionGuarantee.CAUSAL) {
            return true;
        }
        boolean readsFirst =
                guarantee == SessionGuarantee.MONOTONIC_READS || guarantee == SessionGuarantee.WRITES_FOLLOW_READS;
        boolean readsSecond =
                guarantee == SessionGuarantee.MONOTONIC_READS || guarantee == SessionGuarantee.READ_YOUR_WRITES;
        Set<List<Integer>> firsts = new LinkedHashSet<>();
        for (int micro = 0; micro < log.micros(); micro++) {
            int transaction = log.transactionOf(micro);
            boolean reads = log.kind(micro) == Kind.READ;
            if (log.hasFailed(transaction) || (reads && !log.isCommitted(transaction))) {
                continue;
            }
            List<Integer> sessionAndKey = List.of(log.operation(transaction).process(), log.keyOf(micro));
            if (reads == readsSecond && firsts.contains(sessionAndKey)) {
                return true;
            }
            if (reads == readsFirst) {
                firsts.add(sessionAndKey);
            }
        }
        return false;
    }

    private String withoutPair() {
        return switch (guarantee) {
            case READ_YOUR_WRITES -> "no client read a key that it had written";
            case MONOTONIC_READS -> "no client read a key twice";
            case MONOTONIC_WRITES -> "no client wrote a key twice";
            case WRITES_FOLLOW_READS, CAUSAL -> "no client wrote a key that it had read";
        };
    }
}

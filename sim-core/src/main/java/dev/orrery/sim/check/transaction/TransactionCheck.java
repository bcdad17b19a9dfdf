package dev.orrery.sim.check.transaction;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.transaction.dependency.SearchLimits;
import dev.orrery.sim.check.transaction.inference.Finding;
import dev.orrery.sim.check.transaction.inference.Findings;
import dev.orrery.sim.check.transaction.isolation.Anomaly;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import dev.orrery.sim.check.transaction.isolation.Ordering;
import dev.orrery.sim.check.transaction.log.MalformedTransaction;
import dev.orrery.sim.check.transaction.log.MicroOperation;
import dev.orrery.sim.check.transaction.log.TransactionLog;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A check that the transactions in a history satisfy an isolation level.
 *
 * <p>The running time is linear in the length of the history, unless the check has to search for the order in which registers were written.
 * For a violation, the result explains the most severe anomaly step by step, counts all anomalies, and lists the strongest levels that were
 * not refuted. If no violation is found, the result is inconclusive when the history does not fit the model, is ambiguous because a value
 * was written twice, or does not record the order that the level requires.
 */
public final class TransactionCheck implements HistoryCheck {
    /** The reason why transactions that only write exercise no check. */
    static final String NO_READ = "no committed transaction read a value";

    private final @Nullable TransactionModel model;
    private final IsolationLevel level;
    private final SearchBudget budget;

    private TransactionCheck(@Nullable TransactionModel model, IsolationLevel level, SearchBudget budget) {
        this.model = model;
        this.level = level;
        this.budget = budget;
    }

    /** Creates a check for the given data model and isolation level. */
    public static TransactionCheck of(TransactionModel model, IsolationLevel level) {
        return new TransactionCheck(model, level, SearchBudget.of(SearchLimits.DEFAULT.steps()));
    }

    /** Creates a check for the given isolation level. The data model is detected from the history. */
    public static TransactionCheck of(IsolationLevel level) {
        return new TransactionCheck(null, level, SearchBudget.of(SearchLimits.DEFAULT.steps()));
    }

    /** Returns a copy of this check with the given search budget. The search is needed if the history does not reveal the version order. */
    public TransactionCheck within(SearchBudget searchBudget) {
        return new TransactionCheck(model, level, searchBudget);
    }

    /** Returns the name of the isolation level. */
    @Override
    public String name() {
        return level.name();
    }

    @Override
    public @Nullable String unmetNeed(Set<String> operations) {
        // Banks and pairs show isolation, but not the order of transactions.
        boolean isBankOrPairs =
                List.of("read", "transfer", "insert", "withdraw").containsAll(operations);
        return isBankOrPairs && level.ordering() == Ordering.NONE ? null : MicroOperation.unmetNeed(operations);
    }

    @Override
    public CheckResult check(History history) {
        return Deletes.decide(history, level.name().equals("strict-serializable"), this::checkKnownReads);
    }

    /** Checks a history, except for the reads that {@link Deletes} resolves. */
    private CheckResult checkKnownReads(History history) {
        return checkKnownReads(history, null);
    }

    /**
     * Checks a history, except for the reads that {@link Deletes} resolves.
     *
     * @param title what a violation means for a history that was derived from the user's; null to name the anomalies
     */
    CheckResult checkKnownReads(History history, @Nullable String title) {
        TransactionModel checkedModel = model == null ? TransactionModel.of(history) : model;
        try {
            Findings findings =
                    checkedModel.findAnomalies(history, new SearchLimits(level, budget.steps(), budget.bytes()));
            CheckResult result =
                    check(history, TransactionAnalysis.of(checkedModel, history, findings), findings, title);
            return result.outcome() == CheckResult.Outcome.PASS ? exercised(result, checkedModel, history) : result;
        } catch (MalformedTransaction malformed) {
            return CheckResult.inconclusive(
                    name(), "this is not a history of " + checkedModel.text() + ": " + malformed.getMessage());
        }
    }

    @Override
    public HistoryWatch watch() {
        return new TransactionWatch(this);
    }

    private CheckResult check(
            History history, TransactionAnalysis analysis, Findings findings, @Nullable String title) {
        List<Finding> against = analysis.against(level);
        if (!against.isEmpty()) {
            Finding worst = clearest(against);
            return title == null
                    ? violation(analysis, findings, worst)
                    : CheckResult.fail(name(), title + ": " + findings.evidence(worst), worst.operations())
                            .ofKind(findings.title(worst));
        }
        int answered = history.count(Outcome.OK);
        if (answered == 0) {
            return CheckResult.inconclusive(
                    name(),
                    "none of the " + history.size() + " transactions has a known result, so there is nothing to check");
        }
        if (!analysis.doubts().isEmpty()) {
            return CheckResult.inconclusive(name(), analysis.doubts().get(0));
        }
        if (!analysis.strongest().implies(level.ordering())) {
            return CheckResult.inconclusive(
                    name(),
                    "this history does not show whether its transactions took effect in the order that the level requires; "
                            + strongest(analysis));
        }
        if (!analysis.isDecided(level)) {
            return CheckResult.inconclusive(
                    name(),
                    (analysis.undecided().contains(Anomaly.WRONG_BALANCES)
                                    ? "all totals are correct, which the level 'total' checks, but no"
                                            + " order of the transfers was found that explains all balances: "
                                    : "the history does not show the order in which keys were written, and ")
                            + spent() + "; " + strongest(analysis));
        }
        String allowed = analysis.counts().isEmpty() ? "" : "; found, but allowed: " + analysis.countsInWords();
        return CheckResult.pass(
                name(), Counted.of(answered, "transaction shows", "transactions show") + " no violation" + allowed);
    }

    /** Marks a pass as not exercised if the history has nothing that could show an anomaly. */
    private static CheckResult exercised(CheckResult pass, TransactionModel model, History history)
            throws MalformedTransaction {

        return switch (model) {
            case BANK ->
                pass.notExercisedIf(
                        history.operations().stream()
                                .noneMatch(
                                        operation -> operation.f().equals("read") && operation.outcome() == Outcome.OK),
                        NO_READ);
            case PREDICATE, WRITE_SKEW ->
                pass.notExercisedIf(
                        history.operations().stream()
                                        .map(Operation::key)
                                        .distinct()
                                        .count()
                                == history.size(),
                        "no two transactions competed for a pair");
            case LIST_APPEND, RW_REGISTER, LONG_FORK ->
                pass.notExercisedIf(!TransactionLog.hasCommittedRead(history), NO_READ);
        };
    }

    private String spent() {
        return "the search for an order that explains all reads exhausted its budget of " + budget.steps()
                + " steps or " + (budget.bytes() >> 20) + " MB. " + budget.adviceForSteps()
                + (budget.adviceForBytes().isEmpty() ? "" : ". " + budget.adviceForBytes());
    }

    /** Returns the worst finding, but prefers a long fork, which says more, to a value whose write was not recorded. */
    private static Finding clearest(List<Finding> against) {
        Finding worst = against.get(0);
        return worst.anomaly() != Anomaly.GARBAGE_READ
                ? worst
                : against.stream()
                        .filter(finding -> finding.anomaly() == Anomaly.LONG_FORK)
                        .findFirst()
                        .orElse(worst);
    }

    private CheckResult violation(TransactionAnalysis analysis, Findings findings, Finding worst) {
        return CheckResult.fail(
                        name(),
                        findings.title(worst) + ": " + findings.evidence(worst) + "\nall anomalies: "
                                + analysis.countsInWords() + "; " + strongest(analysis),
                        worst.operations())
                .ofKind(findings.title(worst));
    }

    private static String strongest(TransactionAnalysis analysis) {
        List<IsolationLevel> strongest = analysis.strongestLevels();
        List<IsolationLevel> undecided = analysis.undecidedLevels();
        if (strongest.isEmpty() && undecided.isEmpty()) {
            return "every level is violated";
        }
        return (strongest.isEmpty() ? "" : "strongest levels not refuted: " + names(strongest))
                + (undecided.isEmpty()
                        ? ""
                        : (strongest.isEmpty() ? "" : "; ") + "undecided, so check them explicitly: "
                                + names(undecided));
    }

    private static String names(List<IsolationLevel> levels) {
        return levels.stream().map(IsolationLevel::name).collect(Collectors.joining(", "));
    }
}

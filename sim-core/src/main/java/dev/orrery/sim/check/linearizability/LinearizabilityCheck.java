package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.certificate.Linearization;
import dev.orrery.sim.check.certificate.Linearization.LegalOrder;
import dev.orrery.sim.check.explain.Explainer;
import dev.orrery.sim.check.explain.ExplanationText;
import dev.orrery.sim.check.explain.LinearizationVerifier;
import dev.orrery.sim.check.explain.TextPieces;
import dev.orrery.sim.check.model.AppendModel;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.check.model.TextModel;
import dev.orrery.sim.check.unambiguous.FastPath;
import dev.orrery.sim.check.unambiguous.FastPath.Result;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.UrlSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A linearizability checker that examines each object in a history separately.
 *
 * <p>A failed operation never took effect. An operation that is still open or has an unknown outcome may have taken effect at any time
 * after its invocation, or never. Events in the same nanosecond keep the order in which they were recorded.
 *
 * <p>For each object, the checker first tests whether the order from a {@link Witness} explains every response. If not, it uses a
 * {@link FastPath} if one applies, and otherwise searches for a legal order. The search takes exponential time in the worst case, so it has
 * a budget for memory and for steps (a step is roughly one query to the model). A search that exceeds the budget is inconclusive. The
 * searches take turns, with a growing portion of the budget, so that one hard object cannot hide a violation in another. The checker never
 * reads a clock, so the verdict is the same on every machine.
 */
public final class LinearizabilityCheck implements HistoryCheck {
    /** The default memory budget, in bytes. */
    public static final long DEFAULT_MEMORY = SearchBudget.DEFAULT_BYTES;

    private static final String NAME = "linearizable";

    /** The number of undecided objects that a message names. */
    private static final int MAX_LISTED = 6;

    /** The steps of each search in the first turn. */
    private static final long FIRST_SHARE = 4096;

    private static final int SHARE_GROWTH = 4;

    /** The step budget of each decision that the explanation of a violation takes. */
    private static final long STEPS_TO_EXPLAIN = 50_000;

    /** An operation with its place according to a witness. */
    private record Placed(Interval interval, long place) {}

    private final Model<?> model;
    private final SearchBudget budget;
    private final boolean namesIgnoredAnswers;
    private final IntUnaryOperator shown;

    /**
     * Creates a check with the default memory budget.
     *
     * @param stepBudget the maximum number of steps for all objects together; a value below 1 causes an {@link IllegalArgumentException}
     */
    public LinearizabilityCheck(Model<?> model, long stepBudget) {
        this(model, stepBudget, DEFAULT_MEMORY);
    }

    /**
     * Creates a check.
     *
     * @param stepBudget the maximum number of steps for all objects together; a value below 1 causes an {@link IllegalArgumentException}
     * @param memoryBudget the approximate memory limit for the searches, in bytes; a value below 1 causes an
     *     {@link IllegalArgumentException}
     */
    public LinearizabilityCheck(Model<?> model, long stepBudget, long memoryBudget) {
        this(model, new SearchBudget(stepBudget, memoryBudget, "", ""));
    }

    /** Creates a check with one budget that all objects in the history share. */
    public LinearizabilityCheck(Model<?> model, SearchBudget budget) {
        this(model, budget, false, IntUnaryOperator.identity());
    }

    private LinearizabilityCheck(
            Model<?> model, SearchBudget budget, boolean namesIgnoredAnswers, IntUnaryOperator shown) {
        this.shown = shown;
        this.model = model;
        this.budget = budget;
        this.namesIgnoredAnswers = namesIgnoredAnswers;
    }

    /**
     * Returns a check whose passing result lists the operations that returned numbers that the model ignores, such as fencing tokens. In a
     * run, other checks may verify these numbers.
     */
    public LinearizabilityCheck namingIgnoredAnswers() {
        return new LinearizabilityCheck(model, budget, true, shown);
    }

    /** Returns a check of a derived history, whose {@link Explanation#sentence} shows the indices in the original history. */
    public LinearizabilityCheck showing(IntUnaryOperator originalIndex) {
        return new LinearizabilityCheck(model, budget, namesIgnoredAnswers, originalIndex);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        return check(history, Witness.NONE);
    }

    @Override
    public HistoryWatch watch() {
        Model<?> other = model.otherConvention();
        HistoryWatch watch = OnlineCheck.of(model);
        return other == null ? watch : new WatchOfEither(watch, OnlineCheck.of(other));
    }

    @Override
    public CheckResult check(History history, Witness witness) {
        CheckResult result = check(history, model, witness);
        Model<?> other = result.outcome() == CheckResult.Outcome.FAIL ? model.otherConvention() : null;
        if (other == null) {
            return result;
        }
        CheckResult otherResult = check(history, other, witness);
        return otherResult.outcome() == CheckResult.Outcome.FAIL ? result : otherResult;
    }

    /** Detects a violation of both conventions for answers. */
    private record WatchOfEither(HistoryWatch one, HistoryWatch other) implements HistoryWatch {
        @Override
        public void invoked(Operation operation) {
            one.invoked(operation);
            other.invoked(operation);
        }

        @Override
        public void completed(Operation operation) {
            one.completed(operation);
            other.completed(operation);
        }

        @Override
        public boolean isViolated() {
            return one.isViolated() && other.isViolated();
        }
    }

    private <S> CheckResult check(History history, Model<S> model, Witness witness) {
        List<Interval> all = Interval.of(history);
        StrayOperations strays = new StrayOperations(model, all);
        List<List<Interval>> objects = split(all, model, strays);
        if (objects.isEmpty()) {
            return CheckResult.inconclusive(NAME, nothingAnswered(history.size()) + ", so there is nothing to check");
        }
        InternedModel<S> internedModel = new InternedModel<>(model);
        VerifiedOrders<S> verified = new VerifiedOrders<>(model);
        List<Search<S>> searches = new ArrayList<>();
        for (List<Interval> own : objects) {
            if (!strays.isEmpty() && verified.addIfFound(own, internedModel, budget.bytes())) {
                continue;
            }
            List<Interval> object = strays.addedTo(own);
            List<Interval> witnessed = witnessedOrder(object, witness);
            if (witnessed != null && verified.addIfLegal(object, witnessed)) {
                continue;
            }
            switch (FastPath.decide(model, object)) {
                case Result.Illegal illegal -> {
                    return violation(history, model, object, illegal.conflict(), 0);
                }
                case Result.Legal legal -> verified.add(object, legal.order());
                case Result.NotApplicable _ ->
                    searches.add(new Search<>(new Timeline(object, internedModel), internedModel));
            }
        }
        CheckResult notLegal = search(history, model, searches, verified);
        if (notLegal != null) {
            return notLegal;
        }
        int answered = history.count(Operation.Outcome.OK);
        Linearization proof = verified.linearization();
        if (!strays.sufficeFor(proof.objects())) {
            return CheckResult.inconclusive(
                    NAME,
                    "each object has a legal order, but several of these orders need the same operation with an unknown outcome");
        }
        CheckResult pass = CheckResult.pass(
                NAME,
                Counted.of(answered, "completed operation") + " on " + Counted.of(objects.size(), "key")
                        + (answered == 1 ? " has" : " have") + " a legal order"
                        + (namesIgnoredAnswers ? IgnoredAnswers.of(model, proof) : ""),
                proof);
        return exercised(pass, history, model);
    }

    /** Marks a pass as not exercised if the order of the operations cannot matter, because there are only writes or only reads. */
    static CheckResult exercised(CheckResult pass, History history, Model<?> model) {
        List<Operation> all = history.operations();
        return pass.notExercisedIf(
                        all.stream()
                                .allMatch(each -> each.outcome() != Operation.Outcome.OK || model.isAlwaysLegal(each)),
                        "no read completed")
                .notExercisedIf(
                        // An echo server has no state to write.
                        !(model instanceof EchoModel)
                                && all.stream()
                                        .allMatch(each ->
                                                each.outcome() == Operation.Outcome.FAIL || model.isReadOnly(each)),
                        "nothing was written");
    }

    private static String nothingAnswered(int operations) {
        return switch (operations) {
            case 0 -> "the history is empty";
            case 1 -> "the only operation got no response";
            default -> "none of the " + operations + " operations is known to have succeeded";
        };
    }

    private static List<List<Interval>> split(List<Interval> all, Model<?> model, StrayOperations strays) {
        Map<Optional<Object>, List<Interval>> objects = new LinkedHashMap<>();
        for (Interval interval : all) {
            if (!strays.contains(interval)) {
                objects.computeIfAbsent(
                                Optional.ofNullable(model.object(interval.operation())), key -> new ArrayList<>())
                        .add(interval);
            }
        }
        return objects.values().stream()
                .filter(object -> object.stream().anyMatch(Interval::isAnswered))
                .toList();
    }

    /** Runs the searches in turns; null if all of them find a legal order. A decided search no longer counts as memory. */
    private <S> @Nullable CheckResult search(
            History history, Model<S> model, List<Search<S>> undecided, VerifiedOrders<S> verified) {
        List<String> givenUp = new ArrayList<>();
        long stepsLeft = budget.steps();
        long bytes = undecided.stream().mapToLong(Search::bytes).sum();
        for (long share = FIRST_SHARE; stepsLeft > 0 && !undecided.isEmpty(); share *= SHARE_GROWTH) {
            for (Iterator<Search<S>> turn = undecided.iterator(); stepsLeft > 0 && turn.hasNext(); ) {
                Search<S> search = turn.next();
                long before = search.steps();
                bytes -= search.bytes();
                boolean fits = search.advance(Math.min(share, stepsLeft), budget.bytes() - bytes);
                stepsLeft -= search.steps() - before;
                if (search.verdict() == Search.Verdict.NOT_LINEARIZABLE) {
                    return violation(
                            history, model, search.timeline().object(), List.of(), search.firstReturnNotPassed());
                }
                if (search.verdict() == Search.Verdict.LINEARIZABLE) {
                    verified.add(search.timeline().object(), search.order());
                    turn.remove();
                } else if (!fits) {
                    givenUp.add(difficulty(search));
                    turn.remove();
                } else {
                    bytes += search.bytes();
                }
            }
        }
        if (undecided.isEmpty() && givenUp.isEmpty()) {
            return null;
        }
        boolean outOfSteps = stepsLeft <= 0;
        undecided.forEach(search -> givenUp.add(difficulty(search)));
        return CheckResult.inconclusive(NAME, undecidedMessage(budget, outOfSteps, givenUp));
    }

    private <S> CheckResult violation(
            History history, Model<S> model, List<Interval> object, List<Interval> conflict, int legalBefore) {
        List<Interval> pieces = model instanceof TextModel ? TextPieces.of(object) : null;
        if (pieces != null) {
            return violation(history, new AppendModel(), pieces, conflict, legalBefore);
        }
        Optional<Object> key = Optional.ofNullable(objectOf(model, object));
        List<Operation> failed = history.operations().stream()
                .filter(operation -> operation.outcome() == Operation.Outcome.FAIL && Models.isBuiltIn(model))
                .filter(operation ->
                        Optional.ofNullable(model.object(operation)).equals(key))
                .toList();
        Explanation explanation = Explainer.explain(
                model,
                objectName(model, object),
                object,
                conflict,
                legalBefore,
                failed,
                new SearchDecider<>(model, STEPS_TO_EXPLAIN),
                shown);
        return CheckResult.fail(NAME, ExplanationText.text(explanation, history), explanation);
    }

    /** The operations on one object in the order given by the witness, legal or not; null if an answered one has no place. */
    private static @Nullable List<Interval> witnessedOrder(List<Interval> object, Witness witness) {
        List<Placed> placed = new ArrayList<>();
        for (Interval interval : object) {
            long place = witness.placeOf(interval.operation().index());
            if (place != Witness.NOWHERE) {
                placed.add(new Placed(interval, place));
            } else if (interval.isAnswered()) {
                return null;
            }
        }
        placed.sort(Comparator.comparingLong(Placed::place));
        return placed.stream().map(Placed::interval).toList();
    }

    private static @Nullable Object objectOf(Model<?> model, List<Interval> object) {
        return model.object(object.stream()
                .filter(Interval::isAnswered)
                .findFirst()
                .orElseThrow()
                .operation());
    }

    /** The name of the object, such as {@code key 3}; empty if the history has only one. */
    private static String objectName(Model<?> model, List<Interval> object) {
        Object key = objectOf(model, object);
        return key == null ? "" : "key " + ControlCharacters.escape(UrlSecrets.hideValue(key.toString()));
    }

    /** The key of an undecided search, with the properties that make it hard. */
    private static String difficulty(Search<?> search) {
        Timeline timeline = search.timeline();
        int unknown = timeline.unknown.length;
        return keyName(timeline.operation(0).key()) + " (up to " + timeline.maxOpen() + " concurrent operations, "
                + (unknown == 0 ? "no" : unknown) + " updates of unknown outcome; " + search.farthest() + " of "
                + timeline.size() + " responses ordered)";
    }

    /**
     * The message of an inconclusive check.
     *
     * @param outOfSteps whether the steps were spent, or else the memory
     * @param difficulties the undecided objects
     */
    private static String undecidedMessage(SearchBudget budget, boolean outOfSteps, List<String> difficulties) {
        String some = difficulties.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
        String advice = outOfSteps ? budget.adviceForSteps() : budget.adviceForBytes();
        return (outOfSteps ? budget.stepsSpent() : budget.bytesSpent()) + "; undecided: " + some
                + (difficulties.size() > MAX_LISTED ? ", and " + (difficulties.size() - MAX_LISTED) + " more" : "")
                + ". " + (advice.isEmpty() ? "Fewer" : advice + ". Fewer")
                + " clients per key, fewer operations of unknown outcome, and values that are written only once make a"
                + " history easier to check.";
    }

    private static String keyName(@Nullable Object key) {
        return key == null
                ? "the only object"
                : "key " + ControlCharacters.escape(UrlSecrets.hideValue(key.toString()));
    }

    /** The legal orders found, each confirmed by the {@link LinearizationVerifier}. */
    private static final class VerifiedOrders<S> {
        private final Model<S> model;
        private final List<LegalOrder> orders = new ArrayList<>();

        VerifiedOrders(Model<S> model) {
            this.model = model;
        }

        /** Adds an order if it is legal, and returns whether it is. */
        boolean addIfLegal(List<Interval> object, List<Interval> order) {
            return tryAdd(object, order) == null;
        }

        /** Adds an order if a short search finds one, and returns whether it did. */
        boolean addIfFound(List<Interval> object, InternedModel<S> interned, long bytes) {
            Search<S> search = new Search<>(new Timeline(object, interned), interned);
            search.advance(FIRST_SHARE, bytes);
            return search.verdict() == Search.Verdict.LINEARIZABLE && addIfLegal(object, search.order());
        }

        /** Adds an order that the check has found, and which is legal unless the check has a bug. */
        void add(List<Interval> object, List<Interval> order) {
            String flaw = tryAdd(object, order);
            if (flaw != null) {
                throw new IllegalStateException(
                        "bug in the linearizability check; please report it with the history: it found an order in which "
                                + flaw);
            }
        }

        /** Adds an order if it is legal; otherwise returns its flaw. */
        private @Nullable String tryAdd(List<Interval> object, List<Interval> order) {
            String flaw = LinearizationVerifier.flaw(model, object, order);
            if (flaw == null) {
                orders.add(new LegalOrder(objectName(model, object), order));
            }
            return flaw;
        }

        Linearization linearization() {
            return new Linearization(orders);
        }
    }
}

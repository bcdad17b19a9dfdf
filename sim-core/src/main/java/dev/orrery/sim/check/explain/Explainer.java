package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.certificate.Explanation.Attempt;
import dev.orrery.sim.check.explain.BruteForceSearch.Finding;
import dev.orrery.sim.check.explain.Decider.Answer;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Explains why the operations on one object are not linearizable: reduces them to a minimal illegal subset, finds the
 * operation that no legal order can include, and names the anomaly.
 */
public final class Explainer {
    /** Up to this number of operations, all orders are tried before the decider is called. */
    private static final int MAX_BRUTE_FORCE_OPERATIONS = 12;

    /** The number of prefixes after which the decider is called instead. */
    private static final int MAX_PREFIXES_BEFORE_DECIDER = 5_000;

    /** The number of prefixes tried for each answer when looking for the operation that is illegal. */
    private static final int MAX_PREFIXES = 20_000;

    private Explainer() {}

    /**
     * Explains a violation.
     *
     * @param name the object in words, such as {@code key 3}; empty if there is only one
     * @param object all its operations that may have taken effect, in the order of invocation; not linearizable
     * @param conflict a subset known not to be linearizable by itself, or empty
     * @param legalBefore the position in the history of the first return that the search could not include: the answers before
     *     it have a legal order; 0 if there was no search
     * @param failed the operations that certainly took no effect: an answer may show the value of one nevertheless
     * @param decider decides subsets of the operations; may give up
     * @param shown maps the index of an operation to the index that the sentence shows
     */
    public static <S> Explanation explain(
            Model<S> model,
            String name,
            List<Interval> object,
            List<Interval> conflict,
            int legalBefore,
            List<Operation> failed,
            Decider decider,
            IntUnaryOperator shown) {
        Decider bruteForceFirst = operations -> decide(model, operations, decider);
        List<Interval> suspects = conflict.isEmpty()
                ? illegalPrefix(model, object, legalBefore, bruteForceFirst)
                : illegalPrefix(model, conflict, 0, bruteForceFirst);
        Dependencies dependencies = Dependencies.of(model, suspects);
        Minimizer.BoundedDecider bounded = new Minimizer.BoundedDecider(suspects, bruteForceFirst);
        BitSet window = new Minimizer.RecentWindow(suspects, dependencies, bounded).find();
        List<Interval> minimal = bounded.select(new Minimizer(suspects.size(), dependencies, bounded).minimize(window));
        FirstIllegal<S> illegal = FirstIllegal.of(model, minimal, bruteForceFirst, decider);
        List<Attempt> attempts = minimal.size() <= BruteForceSearch.MAX_OPERATIONS
                ? DeadEnds.of(
                        model,
                        minimal,
                        changed -> isLegalWith(changed, model, object, illegal.operation(), bruteForceFirst))
                : List.of();
        UnaryOperator<Operation> named = each -> each.renamed(each.f(), shown.applyAsInt(each.index()));
        UnaryOperator<Interval> renamed =
                old -> new Interval(named.apply(old.operation()), old.invoked(), old.returned());
        Diagnosis diagnosis = Diagnosis.of(
                Conflict.of(
                        model,
                        object.stream().map(renamed).toList(),
                        minimal.stream().map(renamed).toList(),
                        failed.stream().map(named).toList(),
                        renamed.apply(illegal.operation())),
                illegal.isReached()
                        ? model.expectedAnswer(
                                illegal.state(), illegal.operation().operation())
                        : null,
                illegal.isReached() && attempts.isEmpty() ? model.describe(illegal.state()) : "");
        return new Explanation(
                diagnosis.anomaly(),
                diagnosis.sentence(),
                name,
                indices(minimal),
                indices(minimal.stream()
                        .filter(interval -> interval.operation().outcome() == Outcome.OPEN)
                        .toList()),
                illegal.operation().operation().index(),
                indices(illegal.prefix()),
                model.describe(illegal.state()),
                attempts);
    }

    /** Returns whether the whole history up to the illegal operation would be legal if one operation had another response. */
    private static boolean isLegalWith(
            Operation changed, Model<?> model, List<Interval> object, Interval illegal, Decider decider) {
        List<Interval> corrected = object.stream()
                .map(each -> each.operation().index() == changed.index()
                        ? new Interval(changed, each.invoked(), each.returned())
                        : each)
                .toList();
        int end = object.stream()
                .filter(each -> each.operation().index() == changed.index())
                .mapToInt(Interval::returned)
                .reduce(illegal.returned(), Math::max);
        return decider.decide(openAfter(model, end, corrected)) == Answer.LEGAL;
    }

    /**
     * The first answer that no order explains, with a legal order of operations before it and the state it leads to.
     *
     * @param isReached whether that order contains all answers before the illegal one, or else only the first ones
     */
    private record FirstIllegal<S>(Interval operation, List<Interval> prefix, S state, boolean isReached) {

        /**
         * Decides for one return after the other whether the answers until then have a legal order.
         *
         * @param decider decides subsets of the operations
         * @param orders finds legal orders of many operations
         */
        static <S> FirstIllegal<S> of(Model<S> model, List<Interval> minimal, Decider decider, Decider orders) {
            List<Interval> returns = minimal.stream()
                    .filter(Interval::isAnswered)
                    .sorted(Comparator.comparingInt(Interval::returned))
                    .toList();
            List<Interval> prefix = List.of();
            for (Interval returning : returns) {
                Finding finding = BruteForceSearch.find(model, until(returning.returned(), minimal), MAX_PREFIXES);
                if (finding.answer() == Answer.ILLEGAL) {
                    return new FirstIllegal<>(returning, prefix, after(model, prefix), true);
                }
                if (finding.answer() == Answer.UNKNOWN) {
                    Interval operation = firstIllegal(model, returns, minimal, decider);
                    List<Interval> before = legalBefore(model, operation, returns, minimal, orders);
                    List<Interval> longest = before == null ? prefix : before;
                    return new FirstIllegal<>(operation, longest, after(model, longest), before != null);
                }
                prefix = finding.order();
            }
            throw new IllegalArgumentException("the operations to explain have a legal order");
        }

        /** Finds the first illegal return by bisection: once illegal, a growing prefix of the history stays illegal. */
        private static Interval firstIllegal(
                Model<?> model, List<Interval> returns, List<Interval> minimal, Decider decider) {
            return returns.get(Bisection.first(
                    returns.size() - 1,
                    i -> decider.decide(openAfter(model, returns.get(i).returned(), minimal)) == Answer.ILLEGAL));
        }

        /** A legal order of the operations that had returned before the illegal one; null if none is found. */
        private static @Nullable List<Interval> legalBefore(
                Model<?> model, Interval illegal, List<Interval> returns, List<Interval> minimal, Decider orders) {
            int answered = returns.indexOf(illegal);
            return answered == 0
                    ? List.of()
                    : orders.legalOrder(
                            openAfter(model, returns.get(answered - 1).returned(), minimal).stream()
                                    .filter(interval -> interval.operation().index()
                                            != illegal.operation().index())
                                    .toList());
        }

        /** The operations invoked before a position. Those that had not returned by then are optional in an order. */
        private static List<Interval> until(int place, List<Interval> minimal) {
            return minimal.stream()
                    .filter(interval -> interval.invoked() < place)
                    .map(interval -> interval.returned() <= place
                            ? interval
                            : new Interval(interval.operation(), interval.invoked(), Interval.NEVER))
                    .toList();
        }

        private static <S> S after(Model<S> model, List<Interval> order) {
            S state = model.initial();
            for (Interval interval : order) {
                S next = model.step(state, interval.operation());
                state = next == null ? state : next;
            }
            return state;
        }
    }

    /** The history up to the first return at which it is illegal, without reads that had not returned by then. */
    private static List<Interval> illegalPrefix(
            Model<?> model, List<Interval> object, int legalBefore, Decider decider) {
        int[] returns = object.stream()
                .mapToInt(Interval::returned)
                .filter(returned -> returned != Interval.NEVER)
                .sorted()
                .toArray();
        int low = Math.max(0, Arrays.binarySearch(returns, legalBefore));
        int high = returns.length - 1;
        // A search usually stops at the first illegal return, so that the first decision is already the last one.
        int middle = legalBefore > 0 ? low : (low + high) >>> 1;
        while (low < high) {
            Answer answer = decider.decide(openAfter(model, returns[middle], object));
            // The search had the larger budget.
            if (answer == Answer.ILLEGAL
                    || (answer == Answer.UNKNOWN && returns[middle] == legalBefore && !Models.isBuiltIn(model))) {
                high = middle;
            } else {
                low = middle + 1;
            }
            middle = (low + high) >>> 1;
        }
        int end = returns[high];
        List<Interval> effective = object.stream()
                .filter(interval -> interval.returned() <= end || !model.isReadOnly(interval.operation()))
                .toList();
        return openAfter(model, end, effective);
    }

    /**
     * The history as it stood at a position: later operations are missing, later answers are open. For a custom model, an open operation
     * keeps its response, which may decide its effect.
     */
    private static List<Interval> openAfter(Model<?> model, int place, List<Interval> object) {
        if (!Models.isBuiltIn(model)) {
            return FirstIllegal.until(place, object);
        }
        return object.stream()
                .filter(interval -> interval.invoked() < place)
                .map(interval -> interval.returned() <= place ? interval : unanswered(interval))
                .toList();
    }

    /** Returns an operation as it was before its response. */
    public static Interval unanswered(Interval interval) {
        Operation operation = interval.operation();
        return new Interval(
                new Operation(
                        operation.index(),
                        operation.process(),
                        operation.client(),
                        operation.f(),
                        operation.key(),
                        operation.input(),
                        null,
                        operation.intendedAt(),
                        operation.invokedAt(),
                        Operation.NEVER,
                        Outcome.OPEN,
                        null),
                interval.invoked(),
                Interval.NEVER);
    }

    /** Decides a few operations by trying all orders, and leaves larger numbers to the decider. */
    private static Answer decide(Model<?> model, List<Interval> operations, Decider decider) {
        Answer answer = operations.size() <= MAX_BRUTE_FORCE_OPERATIONS
                ? BruteForceSearch.find(model, operations, MAX_PREFIXES_BEFORE_DECIDER)
                        .answer()
                : Answer.UNKNOWN;
        return answer == Answer.UNKNOWN ? decider.decide(operations) : answer;
    }

    private static List<Integer> indices(List<Interval> operations) {
        return operations.stream().map(interval -> interval.operation().index()).toList();
    }
}

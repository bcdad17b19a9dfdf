package dev.orrery.sim.check.certificate;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Proof that a history is not linearizable: a few operations that are illegal by themselves, and what is wrong with every
 * order of them. Operations are identified by their index in the history.
 *
 * @param anomaly the kind of violation
 * @param sentence the violation in one plain sentence
 * @param object the object concerned, in words, such as {@code key 3}; empty if the history has only one object
 * @param operations the minimal illegal operations, in the order of invocation; legal if any one of them is left out
 *     together with those that depend on it
 * @param pending those of them that had not been answered when the violation occurred; a later answer does not matter
 * @param illegalOperation the operation that no legal order can include: the operations that returned before it have a legal order
 * @param prefix the longest legal order found of the operations before {@code illegalOperation}
 * @param state the state that {@code prefix} leads to, in words
 * @param attempts the prefixes of an order that no operation can extend
 */
@API(status = STABLE, since = "0.1.0")
public record Explanation(
        Anomaly anomaly,
        String sentence,
        String object,
        List<Integer> operations,
        List<Integer> pending,
        int illegalOperation,
        List<Integer> prefix,
        String state,
        List<Attempt> attempts)
        implements Certificate {

    /** Matches an operation in the format of {@link OperationText#name}. */
    private static final Pattern NAME = Pattern.compile("(\\b[a-z][a-z0-9-]* #)([0-9]{1,9})\\b");

    /** Copies the lists. */
    public Explanation {
        operations = List.copyOf(operations);
        pending = List.copyOf(pending);
        prefix = List.copyOf(prefix);
        attempts = List.copyOf(attempts);
    }

    /**
     * Converts the explanation to a history in which the operations have other indices.
     *
     * @param index maps the old index of an operation to the new one
     */
    public Explanation renumbered(IntUnaryOperator index) {
        return new Explanation(
                anomaly,
                NAME.matcher(sentence)
                        .replaceAll(name -> name.group(1) + index.applyAsInt(Integer.parseInt(name.group(2)))),
                object,
                renumbered(operations, index),
                renumbered(pending, index),
                index.applyAsInt(illegalOperation),
                renumbered(prefix, index),
                state,
                attempts.stream()
                        .map(attempt -> new Attempt(
                                attempt.order().stream().map(index::applyAsInt).toList(),
                                attempt.states(),
                                attempt.state(),
                                attempt.refusals().stream()
                                        .map(refusal ->
                                                new Refusal(index.applyAsInt(refusal.operation()), refusal.why()))
                                        .toList()))
                        .toList());
    }

    /**
     * Returns the operation that no legal order can include.
     *
     * @deprecated use {@link #illegalOperation}
     */
    @Deprecated
    public int stuck() {
        return illegalOperation;
    }

    private static List<Integer> renumbered(List<Integer> operations, IntUnaryOperator index) {
        return operations.stream().map(index::applyAsInt).distinct().toList();
    }

    /**
     * A legal prefix of an order that no operation can extend.
     *
     * @param order the operations of the prefix
     * @param states the state after each of them, in words
     * @param state the last state, in words; the initial one if the prefix is empty
     * @param refusals the operations that real time allows next, each with the reason why it is illegal
     */
    @API(status = STABLE, since = "0.1.0")
    public record Attempt(List<Integer> order, List<String> states, String state, List<Refusal> refusals) {
        /** Copies the lists. */
        public Attempt {
            order = List.copyOf(order);
            states = List.copyOf(states);
            refusals = List.copyOf(refusals);
        }
    }

    /**
     * An operation that cannot come next.
     *
     * @param operation its index in the history
     * @param why the reason, as a predicate of the operation: {@code should have answered 3, not 2}
     */
    @API(status = STABLE, since = "0.1.0")
    public record Refusal(int operation, String why) {}
}

package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.certificate.Certificate;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.certificate.Linearization;
import dev.orrery.sim.history.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check.
 *
 * @param name the name of the check
 * @param outcome the verdict
 * @param message the reason, in plain words
 * @param event the sequence number of the event that violated the property, or {@link #NO_EVENT}
 * @param operations the indices in the history of the operations involved, the illegal one first; may be empty
 * @param certificate the proof that a history is linearizable or not; null for other results
 * @param notExercised why the history has not tested a property that it does not violate; null if it has, and for other outcomes
 */
@API(status = STABLE, since = "0.1.0")
public record CheckResult(
        String name,
        Outcome outcome,
        String message,
        long event,
        List<Integer> operations,
        @Nullable Certificate certificate,
        @Nullable String notExercised) {

    /** Stands for no event. */
    public static final long NO_EVENT = -1;

    /** A verdict. */
    @API(status = STABLE, since = "0.1.0")
    public enum Outcome {
        /** The property holds in this run. */
        PASS,
        /** The property is violated. */
        FAIL,
        /** Not decided: there was nothing to check, or a budget was spent. */
        INCONCLUSIVE
    }

    /** Copies the list and escapes control characters in the message, since it may quote values from a recorded history. */
    public CheckResult {
        message = ControlCharacters.escapeInLines(message);
        operations = List.copyOf(operations);
        notExercised = outcome == Outcome.PASS ? notExercised : null;
    }

    /** Returns the verdict and its reason, without the certificate, which may be as long as the history. */
    @Override
    public String toString() {
        return name + " " + outcome + (event == NO_EVENT ? "" : " at event " + event) + ": " + message;
    }

    /** Creates the result of a check that was exercised. */
    public CheckResult(
            String name,
            Outcome outcome,
            String message,
            long event,
            List<Integer> operations,
            @Nullable Certificate certificate) {
        this(name, outcome, message, event, operations, certificate, null);
    }

    /** Creates a result without a certificate. */
    public CheckResult(String name, Outcome outcome, String message, long event, List<Integer> operations) {
        this(name, outcome, message, event, operations, null);
    }

    /** Creates the result of a property that holds. */
    public static CheckResult pass(String name, String message) {
        return new CheckResult(name, Outcome.PASS, message, NO_EVENT, List.of());
    }

    /** Creates the result of a property that holds, with its proof. */
    public static CheckResult pass(String name, String message, Linearization proof) {
        return new CheckResult(name, Outcome.PASS, message, NO_EVENT, List.of(), proof);
    }

    /** Creates the result of a violation, shown by these operations of the history. */
    public static CheckResult fail(String name, String message, List<Integer> operations) {
        return new CheckResult(name, Outcome.FAIL, message, NO_EVENT, operations);
    }

    /** Creates the result of a violation with its explanation; {@link Explanation#illegalOperation} comes first among the operations. */
    public static CheckResult fail(String name, String message, Explanation explanation) {
        List<Integer> operations = new ArrayList<>(List.of(explanation.illegalOperation()));
        explanation.operations().stream()
                .filter(operation -> operation != explanation.illegalOperation())
                .forEach(operations::add);
        return new CheckResult(name, Outcome.FAIL, message, NO_EVENT, operations, explanation);
    }

    /** Creates the result of a violation at an event. */
    public static CheckResult fail(String name, String message, long event) {
        return new CheckResult(name, Outcome.FAIL, message, event, List.of());
    }

    /** Creates the result of a check that could not decide. */
    public static CheckResult inconclusive(String name, String message) {
        return new CheckResult(name, Outcome.INCONCLUSIVE, message, NO_EVENT, List.of());
    }

    /**
     * Marks a pass as not exercised if the condition is true, for example {@code pass(name, message).notExercisedIf(reads == 0, "no read
     * completed")}. The check is then shown as not exercised instead of passed, and does not fail the run. Other outcomes do not change,
     * and the first reason is kept.
     */
    public CheckResult notExercisedIf(boolean condition, String reason) {
        return condition && notExercised == null
                ? new CheckResult(name, outcome, message, event, operations, certificate, reason)
                : this;
    }
}

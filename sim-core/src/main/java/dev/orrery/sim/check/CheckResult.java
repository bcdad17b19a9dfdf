package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.certificate.Certificate;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.certificate.Linearization;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.UrlSecrets;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check.
 *
 * @param name the name of the check
 * @param outcome the verdict
 * @param message a human-readable reason for the verdict
 * @param event the sequence number of the event that violated the property, or {@link #NO_EVENT}
 * @param operations the history indices of the operations involved, starting with the illegal operation; may be empty
 * @param certificate the proof that the history is or is not linearizable, or null for other results
 * @param notExercised the reason why a passing run did not test the property; null if it did, or if the outcome is not a pass
 * @param kind the kind of the violation, which only bundled checks name; otherwise null
 */
@API(status = STABLE, since = "0.1.0")
public record CheckResult(
        String name,
        Outcome outcome,
        String message,
        long event,
        List<Integer> operations,
        @Nullable Certificate certificate,
        @Nullable String notExercised,
        @Nullable ViolationKind kind) {

    /** The value of {@code event} if the result does not refer to an event. */
    public static final long NO_EVENT = -1;

    /** The verdict of a check. */
    @API(status = STABLE, since = "0.1.0")
    public enum Outcome {
        /** The property holds in this run. */
        PASS,
        /** The property is violated. */
        FAIL,
        /** The check could not decide, because there was nothing to check or a budget was exhausted. */
        INCONCLUSIVE
    }

    /** Copies the list. Escapes control characters and hides the queries of URLs in the message, since it may quote values from a recorded history. */
    public CheckResult {
        message = ControlCharacters.escapeInLines(UrlSecrets.hide(message));
        operations = List.copyOf(operations);
        notExercised = outcome == Outcome.PASS ? notExercised : null;
    }

    /** Returns the verdict and its reason, without the certificate, which may be as long as the history. */
    @Override
    public String toString() {
        return name + " " + outcome + (event == NO_EVENT ? "" : " at event " + event) + ": " + message;
    }

    /** Returns this result with the name of its kind of violation, in lower case with hyphens. */
    @API(status = API.Status.INTERNAL)
    public CheckResult ofKind(String kind) {
        return ofKind(new ViolationKind(kind));
    }

    /** Returns this result with a kind of violation. */
    @API(status = API.Status.INTERNAL)
    public CheckResult ofKind(@Nullable ViolationKind kind) {
        return new CheckResult(name, outcome, message, event, operations, certificate, notExercised, kind);
    }

    /** Creates the result of a check that was exercised. */
    public CheckResult(
            String name,
            Outcome outcome,
            String message,
            long event,
            List<Integer> operations,
            @Nullable Certificate certificate) {
        this(name, outcome, message, event, operations, certificate, null, null);
    }

    /** Creates a result without a certificate. */
    public CheckResult(String name, Outcome outcome, String message, long event, List<Integer> operations) {
        this(name, outcome, message, event, operations, null);
    }

    /** Creates a passing result. */
    public static CheckResult pass(String name, String message) {
        return new CheckResult(name, Outcome.PASS, message, NO_EVENT, List.of());
    }

    /** Creates a passing result with a proof. */
    public static CheckResult pass(String name, String message, Linearization proof) {
        return new CheckResult(name, Outcome.PASS, message, NO_EVENT, List.of(), proof);
    }

    /** Creates a failing result that refers to the given operations in the history. */
    public static CheckResult fail(String name, String message, List<Integer> operations) {
        return new CheckResult(name, Outcome.FAIL, message, NO_EVENT, operations);
    }

    /** Creates a failing result with an explanation. {@link Explanation#illegalOperation} is listed first among the operations. */
    public static CheckResult fail(String name, String message, Explanation explanation) {
        List<Integer> operations = new ArrayList<>(List.of(explanation.illegalOperation()));
        explanation.operations().stream()
                .filter(operation -> operation != explanation.illegalOperation())
                .forEach(operations::add);
        return new CheckResult(name, Outcome.FAIL, message, NO_EVENT, operations, explanation)
                .ofKind(explanation.anomaly().code());
    }

    /** Creates a failing result for a violation at the given event. */
    public static CheckResult fail(String name, String message, long event) {
        return new CheckResult(name, Outcome.FAIL, message, event, List.of());
    }

    /** Creates an inconclusive result. */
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
                ? new CheckResult(name, outcome, message, event, operations, certificate, reason, kind)
                : this;
    }
}

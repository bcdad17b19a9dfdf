package dev.orrery.scenarios.result;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.check.certificate.Certificate;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.time.Durations;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of one check.
 *
 * @param name the name of the check in scenarios
 * @param verdict the verdict
 * @param message a description of what was checked or what was violated
 * @param event the number of the event that violated the property, from 1; null if no single event caused the violation
 * @param at the virtual time of the violation in nanoseconds; null if there is no violation or it has no specific time
 * @param operations the indices of the operations in the message, starting with the offending operation
 * @param certificate the proof that the history is linearizable, or that it is not; null for all other checks
 * @param notExercised the reason why the run did not exercise the check; null if it did. A check that the scenario lists is then inconclusive
 * @param step the step that shows the violation, as explanations, traces and the viewer number it; null if it is unknown
 * @param kind the kind of the violation; null if only the message describes it, or if the verdict was read from a file
 */
@API(status = STABLE, since = "0.3.0")
public record CheckVerdict(
        String name,
        Verdict verdict,
        String message,
        @Nullable Long event,
        @Nullable Long at,
        List<Integer> operations,
        @Nullable Certificate certificate,
        @Nullable String notExercised,
        @Nullable Long step,
        @Nullable ViolationKind kind) {

    /** Copies the list. Escapes control characters and hides the queries of URLs in the message, which may come from a user's system. */
    @API(status = INTERNAL)
    public CheckVerdict {
        message = ControlCharacters.escapeInLines(UrlSecrets.hide(message));
        operations = List.copyOf(operations);
        notExercised = notExercised == null ? null : ControlCharacters.escape(notExercised);
    }

    /** Returns the verdict and its reason, without the certificate, which may be as long as the history. */
    @Override
    public String toString() {
        return name + " " + verdict + (at == null ? "" : " at " + Durations.format(at)) + ": " + message;
    }

    /** Returns whether the run tested the property and found no violation. */
    public boolean isPassed() {
        return verdict == Verdict.PASS && notExercised == null;
    }

    /** Returns the first line of the message. The remaining lines describe what the HTML report shows. */
    public String brief() {
        return message.lines().findFirst().orElse("");
    }

    /** Returns the reason why no order of the operations is legal, for a violation of linearizability. */
    public @Nullable Explanation explanation() {
        return certificate instanceof Explanation explanation ? explanation : null;
    }

    /** Returns this verdict with the step that shows its violation. */
    @API(status = INTERNAL)
    public CheckVerdict inStep(@Nullable Long number) {
        return new CheckVerdict(name, verdict, message, event, at, operations, certificate, notExercised, number, kind);
    }

    /** Returns this verdict with a kind of violation. */
    @API(status = INTERNAL)
    public CheckVerdict ofKind(@Nullable ViolationKind kind) {
        return new CheckVerdict(name, verdict, message, event, at, operations, certificate, notExercised, step, kind);
    }

    /** Creates a verdict without a step. */
    @API(status = INTERNAL)
    public CheckVerdict(
            String name,
            Verdict verdict,
            String message,
            @Nullable Long event,
            @Nullable Long at,
            List<Integer> operations,
            @Nullable Certificate certificate,
            @Nullable String notExercised) {
        this(name, verdict, message, event, at, operations, certificate, notExercised, null, null);
    }

    /** Creates the verdict of a check that was exercised. */
    @API(status = INTERNAL)
    public CheckVerdict(
            String name,
            Verdict verdict,
            String message,
            @Nullable Long event,
            @Nullable Long at,
            List<Integer> operations,
            @Nullable Certificate certificate) {
        this(name, verdict, message, event, at, operations, certificate, null);
    }

    /** Creates a verdict without a certificate. */
    @API(status = INTERNAL)
    public CheckVerdict(
            String name,
            Verdict verdict,
            String message,
            @Nullable Long event,
            @Nullable Long at,
            List<Integer> operations) {
        this(name, verdict, message, event, at, operations, null);
    }
}

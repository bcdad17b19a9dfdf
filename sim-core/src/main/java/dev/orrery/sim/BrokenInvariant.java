package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A record of an invariant that threw an exception and was not checked again. This also counts as a {@link Violation}, because either the
 * nodes are in an impossible state or the invariant has a bug.
 *
 * @param invariant the invariant's name
 * @param thrown the exception
 * @param at virtual time in nanoseconds
 * @param event the event's position in the run, starting at 1, as counted by the digest
 */
@API(status = STABLE, since = "0.1.0")
public record BrokenInvariant(String invariant, Throwable thrown, long at, long event) {

    /** Returns the message of the violation: the exception, its origin, and the possible reasons. */
    String message() {
        return "the check threw " + describe(thrown)
                + "; either the servers are in an impossible state, or the check has a bug";
    }

    /** Describes an exception and its origin, which is the first stack frame outside the JDK. */
    public static String describe(Throwable thrown) {
        for (StackTraceElement place : frames(thrown)) {
            if (!place.getClassName().startsWith("java.")
                    && !place.getClassName().startsWith("jdk.")) {
                return thrown + ", at " + place;
            }
        }
        return thrown.toString();
    }

    /** Returns an exception's stack frames, excluding the frames of lambda classes, which Java shows only in the program's JAR. */
    public static List<StackTraceElement> frames(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                .toList();
    }
}

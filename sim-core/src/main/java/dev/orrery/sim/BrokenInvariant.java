package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * An invariant that threw an exception and was not checked again. It counts as a {@link Violation} too, since it read the states of the
 * nodes: either these are impossible, or the invariant has a bug.
 *
 * @param invariant its name
 * @param thrown the exception
 * @param at virtual time in nanoseconds
 * @param event ordinal of the event in the run, from 1, as the digest counts them
 */
@API(status = STABLE, since = "0.1.0")
public record BrokenInvariant(String invariant, Throwable thrown, long at, long event) {

    /** Returns the message of the violation: the exception, its origin, and the possible reasons. */
    String message() {
        return "the check threw " + describe(thrown)
                + "; either the servers are in an impossible state, or the check has a bug";
    }

    /** Returns an exception and its origin: the first stack frame that is not in the JDK. */
    public static String describe(Throwable thrown) {
        for (StackTraceElement place : frames(thrown)) {
            if (!place.getClassName().startsWith("java.")
                    && !place.getClassName().startsWith("jdk.")) {
                return thrown + ", at " + place;
            }
        }
        return thrown.toString();
    }

    /** Returns the stack frames of an exception without those of lambdas' classes, which Java shows only in the program's jar. */
    public static List<StackTraceElement> frames(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                .toList();
    }
}

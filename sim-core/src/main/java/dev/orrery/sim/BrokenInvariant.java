package dev.orrery.sim;

import dev.orrery.sim.check.ViolationKind;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A record of an invariant that threw an exception and was not checked again. This also counts as a {@link Violation}, because either the
 * nodes are in an impossible state or the invariant has a bug.
 *
 * @param invariant the invariant's name
 * @param thrown the exception
 * @param at virtual time in nanoseconds
 * @param event the event's position in the run, starting at 1, as counted by the digest
 */
public record BrokenInvariant(String invariant, Throwable thrown, long at, long event) {

    /** The classes that start a run or a check. The frames below them belong to a command or a test. */
    private static final String CALLERS =
            "dev\\.orrery\\.(sim\\.(engine\\.EventLoop|Simulation|explore\\.Search)|scenarios\\.(run\\.Runs|cli\\.Subcommand))";

    /** Returns the message of the violation: the exception, its origin, and the possible reasons. */
    String message() {
        return "the check threw " + describe(thrown)
                + "; either the servers are in an impossible state, or the check has a bug";
    }

    /**
     * Describes an exception and its origin, which is the first stack frame in your code. If a library threw the exception, the description
     * has the library's frame and yours.
     */
    public static String describe(Throwable thrown) {
        List<StackTraceElement> origin = origin(thrown);
        return origin.isEmpty()
                ? thrown.toString()
                : origin.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", called from ", thrown + ", at ", ""));
    }

    /**
     * Returns an exception's class and the methods of its origin. The number of a lambda or an anonymous class changes with unrelated edits,
     * and the place of a stack overflow is accidental, so both are omitted.
     */
    public static ViolationKind kind(Throwable thrown) {
        String type = thrown.getClass().getName();
        String methods = origin(thrown).stream()
                .map(frame -> (frame.getClassName() + "." + frame.getMethodName()).replaceAll("lambda\\$|\\$\\d+", ""))
                .collect(Collectors.joining(", called from "));
        return new ViolationKind(
                methods.isEmpty() || thrown instanceof StackOverflowError ? type : type + " in " + methods);
    }

    private static List<StackTraceElement> origin(Throwable thrown) {
        List<StackTraceElement> called = frames(thrown).stream()
                .filter(frame -> !frame.getClassName().matches("(javax?|jdk|sun)\\..*"))
                .takeWhile(frame -> !frame.getClassName().matches(CALLERS))
                .toList();
        List<StackTraceElement> own = called.stream()
                .filter(frame -> !frame.getClassName().startsWith("dev.orrery."))
                .toList();
        if (own.isEmpty()) {
            return called.stream().limit(1).toList();
        }
        String handler = organisation(own.get(own.size() - 1));
        StackTraceElement first = own.stream()
                .filter(frame -> organisation(frame).equals(handler))
                .findFirst()
                .orElseThrow();
        return Stream.of(own.get(0), first).distinct().toList();
    }

    /** Returns the first two components of a frame's package. */
    private static String organisation(StackTraceElement frame) {
        return frame.getClassName().replaceFirst("^(([^.]+\\.){0,2}).*", "$1");
    }

    /** Returns an exception's stack frames, excluding the frames of lambda classes, which Java shows only in the program's JAR. */
    public static List<StackTraceElement> frames(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                .toList();
    }
}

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
     * has the library's frame and yours. A class that cannot be initialized is described by the exception of its static initializer.
     */
    public static String describe(Throwable thrown) {
        Original original = Original.of(thrown);
        List<StackTraceElement> origin = origin(original.frames());
        return origin.isEmpty()
                ? original.text()
                : origin.stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", called from ", original.text() + ", at ", ""));
    }

    /**
     * Returns an exception's class and the methods of its origin. The number of a lambda or an anonymous class changes with unrelated edits,
     * and the place of a stack overflow is accidental, so both are omitted.
     */
    public static ViolationKind kind(Throwable thrown) {
        Original original = Original.of(thrown);
        String type = original.type();
        String methods = origin(original.frames()).stream()
                .map(frame -> (frame.getClassName() + "." + frame.getMethodName()).replaceAll("lambda\\$|\\$\\d+", ""))
                .collect(Collectors.joining(", called from "));
        return new ViolationKind(
                methods.isEmpty() || thrown instanceof StackOverflowError ? type : type + " in " + methods);
    }

    /**
     * An exception, or the exception of a static initializer that caused it. The JVM runs an initializer only once. Later runs get a copy of its
     * exception, and must report the same failure.
     */
    private record Original(String type, String text, List<StackTraceElement> frames) {
        static Original of(Throwable thrown) {
            Throwable cause = thrown.getCause();
            if (cause != null && isOfInitializer(thrown)) {
                return of(cause);
            }
            if (cause != null && thrown instanceof NoClassDefFoundError && isOfInitializer(cause)) {
                String text = String.valueOf(cause.getMessage()).replaceAll("^Exception | \\[in thread \".*\"\\]$", "");
                return new Original(text.split(":", 2)[0], text, BrokenInvariant.frames(cause));
            }
            return new Original(thrown.getClass().getName(), thrown.toString(), BrokenInvariant.frames(thrown));
        }

        /** Compares the name, because the browser's class library lacks this class. */
        private static boolean isOfInitializer(Throwable thrown) {
            return thrown.getClass().getName().equals("java.lang.ExceptionInInitializerError");
        }
    }

    private static List<StackTraceElement> origin(List<StackTraceElement> frames) {
        List<StackTraceElement> called = frames.stream()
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

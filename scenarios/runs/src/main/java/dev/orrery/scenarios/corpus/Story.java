package dev.orrery.scenarios.corpus;

import dev.orrery.sim.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Summarizes a run in a few lines: faults, crashes, role changes, and operations with their results. Messages, timers,
 * notes and numbers are left out, so that runs of two versions have the same story if nothing important differs.
 */
public final class Story {
    private static final String END = "no further event";
    private static final Pattern EARLIER_INVOCATION = Pattern.compile("(\\S+ \\S+) asks for (.*?)(?:, null)?");

    private Story() {}

    /** Returns one line for each important event, with its time. */
    public static List<String> of(Trace trace) {
        List<String> lines = new ArrayList<>();
        for (long event = trace.first(); event <= trace.last(); event++) {
            if (isImportant(trace, event)) {
                lines.add(line(trace, event));
            }
        }
        return lines;
    }

    private static String line(Trace trace, long event) {
        return trace.words(event).replace('\n', ' ');
    }

    private static boolean isImportant(Trace trace, long event) {
        return switch (trace.kind(event)) {
            case INVOKE, OK, FAIL, INFO, CRASH, RESTART, FAULT, HEAL -> true;
            case STATE -> trace.isRole(event);
            default -> false;
        };
    }

    /** Returns a line of a saved story in the words of this version. Those about operations were others in the first releases. */
    static String inPresentWords(String line) {
        Matcher earlier = EARLIER_INVOCATION.matcher(line);
        return earlier.matches()
                ? earlier.group(1) + " invokes " + earlier.group(2)
                : line.replaceFirst("^(\\S+ \\S+) is told of its ", "$1 completes its ")
                        .replaceFirst("^(\\S+ \\S+) does not know of its ", "$1 does not know the result of its ");
    }

    /**
     * Describes the first saved line that the new run lacks; empty if it has all of them.
     *
     * @param before the story of the saved case
     * @param now the story of the new run
     */
    static Optional<String> difference(List<String> before, List<String> now) {
        int start = before.isEmpty() ? 0 : now.indexOf(before.get(0));
        if (start < 0) {
            return Optional.of("no longer occurs: " + before.get(0));
        }
        for (int line = 0; line < before.size(); line++) {
            String current = start + line < now.size() ? now.get(start + line) : END;
            if (!before.get(line).equals(current)) {
                return Optional.of("before: " + before.get(line) + "; now: " + current);
            }
        }
        return Optional.empty();
    }
}

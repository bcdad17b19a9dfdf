package dev.orrery.scenarios.regression;

import dev.orrery.sim.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Summarizes a run in a few lines: faults, crashes, role changes, and operations with their results. Messages, timers,
 * notes and numbers are left out, so that runs of two versions have the same story if nothing important differs.
 */
public final class Story {
    private static final String END = "no further event";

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

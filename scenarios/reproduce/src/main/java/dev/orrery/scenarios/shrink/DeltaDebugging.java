package dev.orrery.scenarios.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reduces lists by delta debugging (Zeller and Hildebrandt, TSE 2002). */
public final class DeltaDebugging {

    /**
     * The maximum number of parts to try one by one. If more parts matter, removing single items takes long, and the
     * result is too large to read anyway.
     */
    private static final int MAX_PARTS = 100;

    private DeltaDebugging() {}

    /**
     * Returns a minimal failing sublist: it passes without any single item. If very many items matter, only groups of
     * neighbours are removed, in groups of half the size each time, as long as that takes at most {@value #MAX_PARTS}
     * runs.
     *
     * @param all the failing list
     * @param fails returns whether a sublist fails
     */
    public static <T> List<T> least(List<T> all, Predicate<List<T>> fails) {
        if (all.isEmpty() || fails.test(List.of())) {
            return List.of();
        }
        List<T> least = all;
        for (int size = all.size() / 2; size > 1 && least.size() / size <= MAX_PARTS; size /= 2) {
            least = removeGroups(least, size, fails);
        }
        if (least.size() > MAX_PARTS) {
            return least;
        }
        List<T> before;
        do {
            before = least;
            least = removeGroups(least, 1, fails);
        } while (least.size() < before.size());
        return least;
    }

    /** Removes groups of neighbours of this size, from the end of the list, as long as the rest fails. */
    private static <T> List<T> removeGroups(List<T> all, int size, Predicate<List<T>> fails) {
        List<T> remaining = all;
        for (int end = remaining.size(); end > 0 && remaining.size() > 1; end -= size) {
            int begin = Math.max(0, end - size);
            List<T> rest = new ArrayList<>(remaining.subList(0, begin));
            rest.addAll(remaining.subList(end, remaining.size()));
            if (!rest.isEmpty() && fails.test(rest)) {
                remaining = rest;
            }
        }
        return remaining;
    }
}

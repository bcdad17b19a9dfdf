package dev.orrery.scenarios.shrink;

import java.util.ArrayList;
import java.util.List;

/** Lists round durations that can replace a longer or less round one. All durations are in nanoseconds. */
final class RoundDurations {
    private static final long MS = 1_000_000;
    private static final List<Long> UNITS = List.of(10_000 * MS, 1_000 * MS, 100 * MS, 10 * MS, MS);

    private RoundDurations() {}

    /** Returns 1, 2, 5, 10, 20, 50 ms and so on, up to but not including this duration, in ascending order. */
    static List<Long> below(long nanos) {
        List<Long> durations = new ArrayList<>();
        for (long decade = MS; decade < nanos; decade *= 10) {
            for (long digit : List.of(1L, 2L, 5L)) {
                if (digit * decade < nanos) {
                    durations.add(digit * decade);
                }
            }
        }
        return durations;
    }

    /** Returns rounder durations near this one, the roundest first: at most half shorter, or a tenth longer. */
    static List<Long> rounder(long nanos) {
        List<Long> rounder = new ArrayList<>();
        for (long unit : UNITS) {
            if (nanos % unit == 0) {
                break;
            }
            long down = nanos / unit * unit;
            if (down >= nanos / 2) {
                rounder.add(down);
            }
            if (unit <= nanos / 10) {
                rounder.add(down + unit);
            }
        }
        rounder.remove(0L);
        return rounder;
    }

    /** Rounds up to two significant digits. */
    static long roundUp(long nanos) {
        long unit = 1;
        while (nanos / unit >= 100) {
            unit *= 10;
        }
        return (nanos + unit - 1) / unit * unit;
    }
}

package dev.orrery.scenarios.sweep;

import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up the results of seeds that end in any order. The first tally always covers the first seeds without gaps, so a sweep that
 * ends early has the same result as a shorter one.
 */
final class Ledger {
    /** The results of consecutive seeds, by the place of the first of them. */
    private final TreeMap<Long, Stretch> stretches = new TreeMap<>();

    /** The results of consecutive seeds. */
    static final class Stretch {
        final Tally tally;

        /** The place after the last seed. */
        long end;

        private Stretch(long end, Tally tally) {
            this.end = end;
            this.tally = tally;
        }
    }

    /** Continues a part. */
    Ledger(Part begun) {
        stretches.put(0L, new Stretch(begun.done(), begun.tally()));
    }

    /** Adds the result of the seed at a place, from 0. */
    void add(long place, Tally tally) {
        Map.Entry<Long, Stretch> before = stretches.floorEntry(place);
        Stretch stretch = before.getValue();
        if (stretch.end == place) {
            stretch.tally.add(tally);
            stretch.end++;
        } else {
            stretch = new Stretch(place + 1, tally);
            stretches.put(place, stretch);
        }
        Stretch after = stretches.remove(place + 1);
        if (after != null) {
            stretch.tally.add(after.tally);
            stretch.end = after.end;
        }
    }

    /** Removes the results of all seeds after a place at which a seed ended. */
    void removeAfter(long place) {
        stretches.tailMap(place, false).clear();
    }

    /** Returns the results of the first seeds. */
    Stretch first() {
        return stretches.firstEntry().getValue();
    }
}

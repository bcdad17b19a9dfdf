package dev.orrery.sim.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Progress;
import dev.orrery.sim.explore.Search.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the search with a brute-force one, and with itself without reductions, on random small systems. */
@Tag("slow")
final class SearchComparisonTest {
    private static final Bounds BOUNDS = Bounds.DEFAULT.crashes(1).timers(1);
    private static final int SYSTEMS = 16;

    /** The number of systems for the brute-force search, which is slow. */
    private static final int BRUTE_FORCE_SYSTEMS = 6;

    /** The longest counterexample has 7 steps. Without fingerprints the number of states is unlimited at greater depths. */
    private static final int MAX_DEPTH = 8;

    private static Exploration search(Model model, Bounds bounds, Order order) {
        return new Search(model, bounds, order).run(Progress.NONE);
    }

    private static int length(Exploration found) {
        Counterexample way = found.counterexample();
        return way == null ? -1 : way.way().size();
    }

    @Test
    void findsTheSameStatesAndShortestPathAsABruteForceSearch() {
        int violated = 0;
        for (long seed = 0; seed < BRUTE_FORCE_SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model().withoutSymmetry();
            ReferenceSearch bruteForce = new ReferenceSearch(model, BOUNDS.timers(seed % 2 == 0 ? 1 : 0)).run();
            Exploration found = search(model, BOUNDS.timers(seed % 2 == 0 ? 1 : 0), Order.BREADTH_FIRST);
            assertEquals(bruteForce.shortest(), length(found), "seed " + seed);
            if (bruteForce.shortest() < 0) {
                assertEquals(bruteForce.states(), found.states(), "seed " + seed);
                assertEquals(bruteForce.steps(), found.steps(), "seed " + seed);
            } else {
                violated++;
            }
        }
        assertTrue(violated > 0 && violated < BRUTE_FORCE_SYSTEMS, violated + " were violated");
    }

    @Test
    void findsTheSameStatesWithLossesAndDuplicatesAsABruteForceSearch() {
        for (long seed = 0; seed < BRUTE_FORCE_SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model().withoutSymmetry();
            Bounds bounds = BOUNDS.crashes(0).timers(0).drops(1).duplicates(1).depth(Integer.MAX_VALUE);
            ReferenceSearch bruteForce = new ReferenceSearch(model, bounds).run();
            Exploration found = search(model, bounds, Order.BREADTH_FIRST);
            assertEquals(bruteForce.shortest(), length(found), "seed " + seed);
            if (bruteForce.shortest() < 0) {
                assertEquals(bruteForce.states(), found.states(), "seed " + seed);
            }
        }
    }

    @Test
    void symmetryReductionSavesStatesAndKeepsVerdicts() {
        long with = 0;
        long without = 0;
        for (long seed = 0; seed < 4 * SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model();
            Exploration reduced = search(model, BOUNDS, Order.BREADTH_FIRST);
            Exploration full = search(model.withoutSymmetry(), BOUNDS, Order.BREADTH_FIRST);
            assertEquals(length(full), length(reduced), "seed " + seed);
            with += reduced.states();
            without += full.states();
        }
        assertTrue(10 * with < 7 * without, with + " of " + without);
    }

    @Test
    void fingerprintsSaveStatesAndKeepVerdicts() {
        Bounds near = BOUNDS.depth(MAX_DEPTH);
        for (long seed = 0; seed < 2 * SYSTEMS; seed++) {
            Exploration withFingerprints = search(new RandomSystem(seed, true).model(), near, Order.BREADTH_FIRST);
            Exploration withoutFingerprints = search(new RandomSystem(seed, false).model(), near, Order.BREADTH_FIRST);
            assertEquals(length(withoutFingerprints), length(withFingerprints), "seed " + seed);
            assertTrue(withFingerprints.states() <= withoutFingerprints.states(), "seed " + seed);
        }
    }

    @Test
    void depthFirstAndBreadthFirstSearchAgree() {
        for (long seed = 0; seed < 4 * SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model();
            Exploration broad = search(model, BOUNDS, Order.BREADTH_FIRST);
            Exploration deep = search(model, BOUNDS, Order.DEPTH_FIRST);
            assertEquals(length(broad) < 0, length(deep) < 0, "seed " + seed);
            assertTrue(length(broad) <= length(deep), "seed " + seed);
            if (length(broad) < 0) {
                assertEquals(broad.states(), deep.states(), "seed " + seed);
            }
        }
    }

    @Test
    void depthBoundHidesNoShorterCounterexample() {
        for (long seed = 0; seed < SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model();
            int shortest = length(search(model, BOUNDS, Order.BREADTH_FIRST));
            if (shortest > 0) {
                for (Order order : Order.values()) {
                    assertEquals(-1, length(search(model, BOUNDS.depth(shortest - 1), order)), "seed " + seed);
                    assertEquals(shortest, length(search(model, BOUNDS.depth(shortest), order)), "seed " + seed);
                }
            }
        }
    }

    @Test
    void replayOfEachCounterexampleEndsInTheSameViolation() {
        for (long seed = 0; seed < 4 * SYSTEMS; seed++) {
            Model model = new RandomSystem(seed, true).model();
            for (Order order : Order.values()) {
                Counterexample way = search(model, BOUNDS, order).counterexample();
                if (way != null) {
                    PathReplay again = new PathReplay(model);
                    again.boot();
                    way.way().forEach(again::execute);
                    PathReplay.Violation broken = again.violation();
                    assertEquals(way.invariant(), broken == null ? "nothing" : broken.invariant(), "seed " + seed);
                }
            }
        }
    }
}

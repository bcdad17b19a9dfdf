package dev.orrery.algorithms.dynamo.check;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.check.Ledger.Entry;
import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The share of reads that miss the latest writes if quorums need not overlap, compared with the theory of Bailis et al.
 * (<i>Probabilistically Bounded Staleness for Practical Partial Quorums</i>, VLDB 2012, §3.1): a read misses all of the last k
 * writes with probability (C(N - W, R) / C(N, R))^k, if both quorums are drawn at random and a write reaches no other replica.
 * With N = 3 and R = W = 1 that is 2/3, 4/9 and 8/27.
 */
final class Staleness {
    /** The greatest k that is measured. */
    static final int VERSIONS = 3;

    private final long[] missed = new long[VERSIONS];
    private long reads;

    /**
     * Counts a read.
     *
     * @param latest the last {@value #VERSIONS} writes, the latest first; the read is ignored if there are fewer
     */
    void read(Ledger ledger, List<Object> found, List<Entry> latest) {
        if (latest.size() < VERSIONS) {
            return;
        }
        reads++;
        for (int k = 0; k < VERSIONS && !ledger.isFound(latest.get(k), found); k++) {
            missed[k]++;
        }
    }

    /** Returns the probability of missing the latest write, from 0 to 1; 0 if R + W &gt; N. */
    static double expected(DynamoOptions options) {
        double chance = 1;
        for (int i = 0; i < options.readQuorum(); i++) {
            chance *= Math.max(0.0, options.replicas() - options.writeQuorum() - i) / (options.replicas() - i);
        }
        return chance;
    }

    /** Describes the measured and the expected shares. */
    String words(DynamoOptions options) {
        List<String> measured = new ArrayList<>();
        List<String> theory = new ArrayList<>();
        for (int k = 1; k <= VERSIONS; k++) {
            measured.add(percent(reads == 0 ? 0 : (double) missed[k - 1] / reads));
            theory.add(percent(StrictMath.pow(expected(options), k)));
        }
        return "of " + Counted.of(reads, "read") + ", " + measured.get(0) + " missed the latest write, "
                + measured.get(1) + " the latest two and " + measured.get(2) + " the latest three ("
                + String.join(", ", theory) + " if each write reached only W replicas)";
    }

    private static String percent(double part) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * part);
    }
}

package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Arc;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Ring;
import dev.orrery.sim.collection.IntArrays;
import dev.orrery.sim.random.Mix;
import java.util.Arrays;
import java.util.List;

/**
 * The sets of members that hold all replicas of some keys. If all members of a set die, these keys are lost. Cidon et al.
 * call them copysets (<i>Copysets: Reducing the Frequency of Data Loss in Cloud Storage</i>, USENIX ATC 2013).
 */
final class OwnerSets {
    private static final int ALIVE = Integer.MAX_VALUE;

    private final int replicas;
    private final long distinct;
    /** The index of the first set whose lowest member is a given one; the last element is the number of sets. */
    private final int[] starts;
    /** The members of all sets, ordered by their lowest member. */
    private final int[] owners;
    /** The share of the keys of each set. */
    private final double[] shares;

    /**
     * Creates the sets.
     *
     * @param sets the members of each set, in ascending order
     * @param keys the share of the keys of each set, above 0
     */
    private OwnerSets(int members, int replicas, int[][] sets, double[] keys) {
        this.replicas = replicas;
        this.distinct = distinct(sets);
        this.starts = new int[members + 1];
        this.owners = new int[sets.length * replicas];
        this.shares = new double[sets.length];
        for (int[] set : sets) {
            starts[set[0] + 1]++;
        }
        Arrays.parallelPrefix(starts, Integer::sum);
        int[] next = starts.clone();
        for (int i = 0; i < sets.length; i++) {
            int place = next[sets[i][0]]++;
            System.arraycopy(sets[i], 0, owners, place * replicas, replicas);
            shares[place] = keys[i];
        }
    }

    /** Returns the sets of a ring: one for each arc. */
    static OwnerSets of(Ring ring, int replicas) {
        List<Arc> arcs = ring.arcs();
        int[][] sets = arcs.parallelStream()
                .map(arc -> {
                    int[] set = new int[replicas];
                    int size = 0;
                    for (Member member : ring.replicas(arc.to(), replicas)) {
                        set[size++] = ring.members().indexOf(member.name());
                    }
                    Arrays.sort(set);
                    return set;
                })
                .toArray(int[][]::new);
        return new OwnerSets(
                ring.members().size(),
                replicas,
                sets,
                arcs.stream().mapToDouble(Arc::share).toArray());
    }

    /**
     * Returns the minimum number of sets: members in fixed groups, each with the same share of the keys. If the members
     * cannot be divided evenly, the last two groups overlap.
     */
    static OwnerSets fixedGroups(int members, int replicas) {
        int[][] sets = new int[(members + replicas - 1) / replicas][replicas];
        for (int i = 0; i < sets.length; i++) {
            int first = Math.min(i * replicas, members - replicas);
            Arrays.setAll(sets[i], place -> first + place);
        }
        double[] shares = new double[sets.length];
        Arrays.fill(shares, 1.0 / sets.length);
        return new OwnerSets(members, replicas, sets, shares);
    }

    /** Counts different sets by 64-bit hashes; among a million sets, two have the same hash with a probability of 1 in 10⁷. */
    private static long distinct(int[][] sets) {
        long[] hashes = new long[sets.length];
        for (int i = 0; i < sets.length; i++) {
            for (int owner : sets[i]) {
                hashes[i] = Mix.combine(hashes[i], owner);
            }
        }
        Arrays.sort(hashes);
        long distinct = 1;
        for (int i = 1; i < hashes.length; i++) {
            distinct += hashes[i] == hashes[i - 1] ? 0 : 1;
        }
        return distinct;
    }

    /** Returns the number of different sets. */
    long distinct() {
        return distinct;
    }

    /**
     * Returns the share of the keys that is lost after some numbers of deaths.
     *
     * @param dying the indexes of the members that die, in this order
     * @param numbers the numbers of deaths, at most all
     */
    double[] lostAfter(int[] dying, List<Integer> numbers) {
        int[] deaths = IntArrays.filled(starts.length - 1, ALIVE);
        for (int i = 0; i < dying.length; i++) {
            deaths[dying[i]] = i + 1;
        }
        double[] lost = new double[dying.length + 1];
        for (int lowest : dying) {
            for (int set = starts[lowest]; set < starts[lowest + 1]; set++) {
                int last = lastDeath(set, deaths);
                if (last != ALIVE) {
                    lost[last] += shares[set];
                }
            }
        }
        for (int i = 1; i < lost.length; i++) {
            lost[i] += lost[i - 1];
        }
        return numbers.stream().mapToDouble(number -> lost[number]).toArray();
    }

    private int lastDeath(int set, int[] deaths) {
        int last = 0;
        for (int i = set * replicas; i < (set + 1) * replicas && last != ALIVE; i++) {
            last = Math.max(last, deaths[owners[i]]);
        }
        return last;
    }

    /**
     * Returns the probability that the simultaneous death of random members takes all members of at least one set, if the
     * sets are independent.
     *
     * @param dead the number of members that die
     * @param sets the number of different sets
     */
    static double lossProbability(int members, int replicas, int dead, long sets) {
        double ofOneSet = 1;
        for (int i = 0; i < replicas; i++) {
            ofOneSet *= Math.max(0, dead - i) / (double) (members - i);
        }
        // 1 - (1 - ofOneSet)^sets, without the rounding error of a number close to 1.
        return -StrictMath.expm1(sets * StrictMath.log1p(-ofOneSet));
    }
}

package dev.orrery.algorithms.hashing;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.orrery.sim.collection.IntArrays;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * Maglev, the hashing of Google's load balancer: a lookup table that the members fill in turns, each with the next free entry
 * of its own permutation. Shares differ by at most one entry. A change of membership moves more keys than necessary, and the
 * more members share a table, the more.
 *
 * <p>The paper has no weights. Here the turns of a member of weight <i>w</i> are at the virtual times 0, 1/<i>w</i>, 2/<i>w</i>
 * and so on, as in fair queueing; at equal times, the order of names decides. Envoy instead visits the members in rounds, and
 * skips a member until its accumulated weight reaches that of the heaviest one, so with unequal weights some entries differ.
 *
 * <p>Source: Eisenbud et al., <i>Maglev: A Fast and Reliable Software Network Load Balancer</i>, NSDI 2016, §3.4.
 */
public final class Maglev extends PreferencePlacement implements HashSpace.Source {
    private static final int SMALL_TABLE = 65537;
    private static final int ENTRIES_PER_MEMBER = 100;
    private static final int LARGEST_DEFAULT_TABLE = 1 << 24;

    private static final int FREE = -1;
    private static final long OFFSET_SEED = 0;
    private static final long SKIP_SEED = 1;

    private final int[] entry;
    private final OwnerCycle owners;

    private Maglev(Members members, int[] entry) {
        super(members);
        this.entry = entry;
        this.owners = new OwnerCycle(entry.length, place -> entry[place]);
    }

    /**
     * Creates a placement.
     *
     * @param tableSize a prime, at least the number of members; with a hundred times that number, shares differ by less
     *     than 1 %
     * @throws IllegalArgumentException if it is not a prime, or too small
     */
    public static Maglev of(Members members, int tableSize) {
        if (tableSize < 2 || !BigInteger.valueOf(tableSize).isProbablePrime(50)) {
            throw new IllegalArgumentException("the size of a Maglev table must be a prime, not " + tableSize);
        }
        if (tableSize < members.size()) {
            throw new IllegalArgumentException("a Maglev table of " + tableSize + " entries is too small for "
                    + members.size() + " nodes; use a larger prime");
        }
        return new Maglev(members, populate(members, tableSize));
    }

    /**
     * Creates a placement with 100 entries per member, but at least as many as the paper's small table has, and at most
     * 2<sup>24</sup>.
     */
    public static Maglev of(Members members) {
        long wished = Math.min((long) ENTRIES_PER_MEMBER * members.size(), LARGEST_DEFAULT_TABLE);
        long least = Math.max(Math.max(wished, SMALL_TABLE), members.size());
        return of(members, BigInteger.valueOf(least - 1).nextProbablePrime().intValueExact());
    }

    private static int[] populate(Members members, int size) {
        long[] offset = new long[members.size()];
        long[] skip = new long[members.size()];
        for (int i = 0; i < offset.length; i++) {
            byte[] name = members.get(i).name().getBytes(StandardCharsets.UTF_8);
            offset[i] = Long.remainderUnsigned(Hashing.xxh64(OFFSET_SEED).hashBytesToLong(name), size);
            skip[i] = Long.remainderUnsigned(Hashing.xxh64(SKIP_SEED).hashBytesToLong(name), size - 1) + 1;
        }
        return populate(members, offset, skip, size);
    }

    /**
     * Fills the table as in the paper's Pseudocode 1. A member's permutation starts at its offset and advances by its skip.
     *
     * @return by entry, the index of its owner among the members
     */
    static int[] populate(Members members, long[] offset, long[] skip, int size) {
        int[] entry = IntArrays.filled(size, FREE);
        PriorityQueue<Turns> turns = turns(members);
        long[] next = offset.clone();
        for (int filled = 0; filled < size; filled++) {
            Turns first = turns.remove();
            int member = first.member();
            while (entry[(int) next[member]] != FREE) {
                next[member] = (next[member] + skip[member]) % size;
            }
            entry[(int) next[member]] = member;
            first.pass();
            turns.add(first);
        }
        return entry;
    }

    /** Returns the next turns of the members of each weight. At equal times, the order of names decides. */
    private static PriorityQueue<Turns> turns(Members members) {
        Map<Double, List<Integer>> byWeight = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            byWeight.computeIfAbsent(members.get(i).weight(), weight -> new ArrayList<>())
                    .add(i);
        }
        PriorityQueue<Turns> turns =
                new PriorityQueue<>(Comparator.comparingDouble(Turns::time).thenComparingInt(Turns::member));
        byWeight.forEach((weight, some) ->
                turns.add(new Turns(weight, some.stream().mapToInt(i -> i).toArray())));
        return turns;
    }

    /** The turns of all members of one weight: one per member and round. The heavier the members, the shorter the rounds. */
    private static final class Turns {
        private final double weight;
        private final int[] members;
        private int round;
        private int next;

        Turns(double weight, int... members) {
            this.weight = weight;
            this.members = members;
        }

        double time() {
            return round / weight;
        }

        int member() {
            return members[next];
        }

        void pass() {
            next++;
            if (next == members.length) {
                next = 0;
                round++;
            }
        }
    }

    @Override
    public int locate(long hash) {
        return entry[Buckets.spread(hash, entry.length)];
    }

    /** Returns the owners of the key's entry and the following ones. */
    @Override
    List<Member> walk(long hash, PreferenceList list) {
        return owners.walk(Buckets.spread(hash, entry.length), list);
    }

    @Override
    public HashSpace space() {
        return HashSpace.ofTable(entry.length, true);
    }

    @Override
    public List<TableEntry> table() {
        return TableEntry.numbered(members, entry);
    }

    @Override
    public Maglev with(Members next) {
        return of(next, entry.length);
    }
}

package dev.orrery.algorithms.hashing;

import dev.orrery.sim.random.Mix;
import java.util.Arrays;
import java.util.List;

/**
 * Consistent choose-k: for a key, all sets of k buckets are equally likely, and one more bucket or replica changes at most one
 * of them. It takes k² steps, whatever the number of buckets.
 *
 * <p>The i-th of k choices is {@link JumpBackHash} with its own generator, over all buckets but the first i. The highest choice
 * is taken; choices that led to it are repeated below it.
 *
 * <p>Buckets of members that have left are skipped. So the placement depends only on which member is in which bucket.
 *
 * <p>Source: Neubeck, <i>consistent-choose-k</i>, GitHub 2025.
 */
public final class ChooseK extends PreferencePlacement {
    private final BucketPlacement placement;

    private ChooseK(BucketPlacement placement) {
        super(placement.members());
        this.placement = placement;
    }

    /**
     * Creates a placement.
     *
     * @throws IllegalArgumentException if their weights differ
     */
    public static ChooseK of(Members members) {
        return new ChooseK(BucketPlacement.of(members.requireEqualWeights("choose-k"), Occupied::new));
    }

    @Override
    public int locate(long hash) {
        return placement.locate(hash);
    }

    @Override
    List<Member> walk(long hash, PreferenceList list) {
        Occupied occupied = (Occupied) placement.buckets();
        Choices choices = new Choices(hash, occupied.total);
        boolean more = true;
        while (more) {
            int bucket = choices.next();
            more = !occupied.has(bucket) || list.add(placement.memberIn(bucket));
        }
        return list.list();
    }

    /** The buckets in use. */
    @Override
    public List<TableEntry> table() {
        return placement.table();
    }

    @Override
    public ChooseK with(Members next) {
        return new ChooseK(placement.with(next));
    }

    /** Buckets, some of which are free. */
    private static final class Occupied implements Buckets {
        private final int total;
        /** The free buckets, in ascending order. */
        private final int[] free;

        Occupied(int total, int... free) {
            this.total = total;
            this.free = free;
        }

        boolean has(int bucket) {
            return free.length == 0 || Arrays.binarySearch(free, bucket) < 0;
        }

        @Override
        public int bucket(long hash) {
            int first = Choices.choice(hash, 0, total);
            if (has(first)) {
                return first;
            }
            Choices choices = new Choices(hash, total);
            int bucket = choices.next();
            while (!has(bucket)) {
                bucket = choices.next();
            }
            return bucket;
        }

        @Override
        public int next() {
            return free.length == 0 ? total : free[0];
        }

        @Override
        public Occupied add() {
            return free.length == 0
                    ? new Occupied(total + 1)
                    : new Occupied(total, Arrays.copyOfRange(free, 1, free.length));
        }

        @Override
        public Occupied remove(int bucket) {
            int[] more = Arrays.copyOf(free, free.length + 1);
            more[free.length] = bucket;
            Arrays.sort(more);
            return new Occupied(total, more);
        }
    }

    /** The buckets of a key in order of preference, without duplicates. */
    private static final class Choices {
        private final long hash;
        private final int buckets;
        /** The buckets returned so far, in ascending order. */
        private int[] chosen = new int[4];

        private int count;

        Choices(long hash, int buckets) {
            this.hash = hash;
            this.buckets = buckets;
        }

        /** Returns the i-th choice among the buckets from i to {@code end - 1}. */
        static int choice(long hash, int i, int end) {
            return i + JumpBackHash.bucket(i == 0 ? hash : Mix.combine(hash, i), end - i);
        }

        int next() {
            if (count == chosen.length) {
                chosen = Arrays.copyOf(chosen, 2 * count);
            }
            int choice = choice(hash, count, buckets);
            int highest = count == 0 ? -1 : chosen[count - 1];
            if (choice > highest) {
                chosen[count++] = choice;
                return choice;
            }
            // This choice takes the highest bucket, and the choices that had led to it are repeated below it.
            int changed = chooseBelow(highest);
            chosen[count++] = highest;
            return chosen[changed];
        }

        /** Repeats the choices that led to the highest bucket, below it. Returns the index of the bucket that is new. */
        private int chooseBelow(int highest) {
            int end = highest;
            for (int i = count - 1; i >= 0; i--) {
                if (chosen[i] < end) {
                    return i + 1;
                }
                int choice = choice(hash, i, end);
                chosen[i] = i > 0 && chosen[i - 1] > choice ? chosen[i - 1] : choice;
                end = chosen[i];
            }
            return 0;
        }
    }
}

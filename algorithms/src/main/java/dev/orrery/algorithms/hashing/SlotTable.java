package dev.orrery.algorithms.hashing;

import dev.orrery.sim.random.Mix;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** A table of the owners of all slots. After a change of membership, as few slots move as a fair division needs. */
final class SlotTable {
    private static final int NONE = -1;

    private final Members members;
    private final int[] owner;

    private SlotTable(Members members, int[] owner) {
        this.members = members;
        this.owner = owner;
    }

    /**
     * Creates the first table.
     *
     * @param owner by slot, the index of its owner among the members
     * @throws IllegalArgumentException if there are more members than slots
     */
    static SlotTable of(Members members, int[] owner) {
        check(members, owner.length);
        return new SlotTable(members, owner);
    }

    static void check(Members members, int slots) {
        if (members.size() > slots) {
            throw new IllegalArgumentException(slots + " slots are too few for " + members.size() + " nodes");
        }
    }

    Members members() {
        return members;
    }

    int owner(int slot) {
        return owner[slot];
    }

    /** Returns, by slot, the index of its owner among the members. */
    int[] owners() {
        return owner.clone();
    }

    int size() {
        return owner.length;
    }

    /** Returns the table for other members, with as few moved slots as a fair division needs. */
    SlotTable with(Members next) {
        check(next, owner.length);
        int[] nextOwner = new int[owner.length];
        int[] counts = new int[next.size()];
        int[] places = new int[members.size()];
        Arrays.setAll(
                places, place -> Math.max(NONE, next.indexOf(members.get(place).name())));
        for (int slot = 0; slot < owner.length; slot++) {
            nextOwner[slot] = places[owner[slot]];
            if (nextOwner[slot] != NONE) {
                counts[nextOwner[slot]]++;
            }
        }
        int[] fair = fairCounts(next, counts);
        ArrayDeque<Integer> free = new ArrayDeque<>();
        for (int slot : shuffled(owner.length)) {
            int has = nextOwner[slot];
            if (has == NONE || counts[has] > fair[has]) {
                free.add(slot);
                if (has != NONE) {
                    counts[has]--;
                }
            }
        }
        // Round robin, so that neighbouring slots go to different members.
        while (!free.isEmpty()) {
            for (int member = 0; member < fair.length; member++) {
                if (counts[member] < fair[member]) {
                    counts[member]++;
                    nextOwner[free.remove()] = member;
                }
            }
        }
        return new SlotTable(next, nextOwner);
    }

    /**
     * Returns the number of slots of each member: proportional to its weight, and at least 1. Remainders stay, if possible,
     * with members that already have the slots.
     */
    private int[] fairCounts(Members next, int[] counts) {
        double total = next.weight();
        double[] exact = new double[next.size()];
        int[] fair = new int[next.size()];
        int left = owner.length;
        for (int i = 0; i < fair.length; i++) {
            exact[i] = owner.length * (next.get(i).weight() / total);
            fair[i] = (int) Math.max(1, exact[i]);
            left -= fair[i];
        }
        Comparator<Integer> mostLacking = Comparator.comparingDouble(i -> fair[i] - exact[i]);
        Comparator<Integer> hasMore = Comparator.comparingInt(i -> Math.min(0, fair[i] - counts[i]));
        int[] order = IntStream.range(0, fair.length)
                .boxed()
                .sorted(left > 0 ? hasMore.thenComparing(mostLacking) : mostLacking.reversed())
                .mapToInt(i -> i)
                .toArray();
        for (int turn = 0; left != 0; turn = (turn + 1) % order.length) {
            int step = Integer.signum(left);
            if (fair[order[turn]] + step >= 1) {
                fair[order[turn]] += step;
                left -= step;
            }
        }
        return fair;
    }

    /** Returns all slots in a fixed pseudo-random order. */
    private static int[] shuffled(int slots) {
        long[] order = new long[slots];
        Arrays.setAll(order, slot -> Mix.mix64(slot + 1) << Integer.SIZE | slot);
        Arrays.sort(order);
        return Arrays.stream(order).mapToInt(slot -> (int) slot).toArray();
    }
}

package dev.orrery.algorithms.hashing;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;

/** The owners of a ring's points or a table's slots, in the order in which a key's replicas are chosen. */
final class OwnerCycle {
    private final int size;
    private final IntUnaryOperator ownerAt;

    /** Each place as {@code owner * size + place}, sorted. It is empty until a walk is long, and threads may compute it twice. */
    private volatile long[] byOwner = {};

    OwnerCycle(int size, IntUnaryOperator ownerAt) {
        this.size = size;
        this.ownerAt = ownerAt;
    }

    /** Fills a list with the owners from a place on. Heavy owners make a walk long, so it then jumps to each owner's next place. */
    List<Member> walk(int start, PreferenceList list) {
        int owners = list.members.size();
        for (int place = start, steps = 0; steps < 8 * owners; steps++, place = place + 1 == size ? 0 : place + 1) {
            if (!list.add(ownerAt.applyAsInt(place))) {
                return list.list();
            }
        }
        if (byOwner.length == 0) {
            byOwner = LongStream.range(0, size)
                    .map(place -> (long) ownerAt.applyAsInt((int) place) * size + place)
                    .sorted()
                    .toArray();
        }
        long[] distances = new long[owners];
        Arrays.setAll(distances, owner -> Math.floorMod(nextPlace((long) owner * size, start) - start, size));
        Arrays.sort(distances);
        for (long distance : distances) {
            if (!list.add(ownerAt.applyAsInt((int) ((start + distance) % size)))) {
                break;
            }
        }
        return list.list();
    }

    /** Returns the next place of the owner whose entries start at a base. For an owner without places, it is any place. */
    private long nextPlace(long base, int start) {
        long next = ceiling(base + start);
        return (next < base + size ? next : ceiling(base)) % size;
    }

    private long ceiling(long entry) {
        int found = Arrays.binarySearch(byOwner, entry);
        return found >= 0 ? entry : ~found < size ? byOwner[~found] : Long.MAX_VALUE;
    }
}

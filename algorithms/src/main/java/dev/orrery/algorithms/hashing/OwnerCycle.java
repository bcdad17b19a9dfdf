package dev.orrery.algorithms.hashing;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The owners of a ring's points or a table's slots, in the order in which a key's replicas are chosen. */
final class OwnerCycle {
    /** The steps per member after which searching each member's next place is cheaper than walking on. */
    private static final int STEPS_PER_MEMBER = 4;

    private final int size;
    private final IntUnaryOperator ownerAt;

    /** The places of each owner in ascending order; null until a walk is long. Threads may compute it twice. */
    private volatile int @Nullable [][] placesByOwner;

    OwnerCycle(int size, IntUnaryOperator ownerAt) {
        this.size = size;
        this.ownerAt = ownerAt;
    }

    /** Adds the owners from a place on to a preference list, until it is full. The time does not depend on the weights. */
    List<Member> walk(int start, PreferenceList list) {
        int place = start;
        for (int steps = STEPS_PER_MEMBER * list.memberCount(); list.add(ownerAt.applyAsInt(place)); steps--) {
            if (steps == 0) {
                return search(place, list);
            }
            place = place + 1 == size ? 0 : place + 1;
        }
        return list.list();
    }

    /** Adds the owners in the order of their next places. An owner may have no place. */
    private List<Member> search(int start, PreferenceList list) {
        int[][] byOwner = placesByOwner(list.memberCount());
        long[] nextPlaces = new long[byOwner.length];
        int count = 0;
        for (int[] places : byOwner) {
            if (places.length > 0) {
                int found = Arrays.binarySearch(places, start);
                int next = found < 0 ? -found - 1 : found;
                nextPlaces[count++] = next < places.length ? places[next] : (long) size + places[0];
            }
        }
        Arrays.sort(nextPlaces, 0, count);
        int added = 0;
        while (added < count && list.add(ownerAt.applyAsInt((int) (nextPlaces[added] % size)))) {
            added++;
        }
        return list.list();
    }

    private int[][] placesByOwner(int owners) {
        int[][] places = placesByOwner;
        if (places == null) {
            int[] counts = new int[owners];
            for (int place = 0; place < size; place++) {
                counts[ownerAt.applyAsInt(place)]++;
            }
            places = Arrays.stream(counts).mapToObj(int[]::new).toArray(int[][]::new);
            for (int place = size - 1; place >= 0; place--) {
                int owner = ownerAt.applyAsInt(place);
                places[owner][--counts[owner]] = place;
            }
            placesByOwner = places;
        }
        return places;
    }
}

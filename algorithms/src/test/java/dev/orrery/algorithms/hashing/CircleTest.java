package dev.orrery.algorithms.hashing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.RandomStream;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Equal points, which are too rare with hashes of 64 bits to occur in other tests. */
final class CircleTest {
    private static final long[][] HASHES = {{5, -3, 7}, {5, 5, 9}, {-3, 5, -3}};

    @Test
    void jumpsGiveTheSameOrderAsAWalk() {
        Members members = Members.named("a", "b", "c", "d", "e", "f");
        for (long seed = 0; seed < 20; seed++) {
            // b and e have nearly all places, and c and f have none.
            RandomStream random = new RandomStream(seed);
            int[] owners = IntStream.range(0, 500)
                    .map(place -> (int) Math.floorMod(random.next(), 200L))
                    .map(draw -> draw < 2 ? 3 * draw : 1 + draw % 2 * 3)
                    .toArray();
            OwnerCycle cycle = new OwnerCycle(owners.length, place -> owners[place]);
            for (int start = 0; start < owners.length; start++) {
                List<Member> walked = IntStream.range(start, start + owners.length)
                        .map(place -> owners[place % owners.length])
                        .distinct()
                        .mapToObj(members::get)
                        .toList();
                assertEquals(walked, cycle.walk(start, new PreferenceList(members, 6, false)), "seed " + seed);
            }
        }
    }

    @Test
    void walkDoesNotVisitEachPointOfHeavyOwners() {
        int size = 100_000;
        int[] reads = {0};
        OwnerCycle cycle = new OwnerCycle(size, place -> {
            reads[0]++;
            return place == 0 ? 2 : place % 2;
        });
        for (int start = 0; start < size; start++) {
            cycle.walk(start, new PreferenceList(Members.named("a", "b", "c"), 3, false));
        }
        assertTrue(reads[0] < 40 * size, reads[0] + " reads");
    }

    @Test
    void equalPointsAreOrderedByOwner() {
        Circle circle = Circle.of(points(0, 1, 2));
        assertPlaces("5:0 5:1 5:1 5:2 7:0 9:1 -3:0 -3:2 -3:2", circle);
        assertEquals(0, circle.ownerAt(at(5)));
        assertEquals(0, circle.ownerAt(at(-3)));
        assertEquals(0, circle.ownerAt(at(-2)), "after the highest point, the lowest follows");
    }

    /** Returns the points of owners from 0 on, with the hashes of the given rows. */
    private static long[] points(int... rows) {
        LongStream.Builder points = LongStream.builder();
        for (int owner = 0; owner < rows.length; owner++) {
            for (long point : points(owner, HASHES[rows[owner]])) {
                points.add(point);
            }
        }
        return points.build().toArray();
    }

    private static long[] points(int owner, long... hashes) {
        return LongStream.of(hashes).map(hash -> Circle.point(at(hash), owner)).toArray();
    }

    /** Spreads small numbers over the circle, so that different ones yield different points. */
    private static long at(long hash) {
        return hash << 40;
    }

    private static void assertPlaces(String expected, Circle circle) {
        StringBuilder places = new StringBuilder();
        for (int place = 0; place < circle.size(); place++) {
            places.append(' ').append(circle.point(place) >> 40).append(':').append(circle.owner(place));
        }
        assertEquals(" " + expected, places.toString());
    }
}

package dev.orrery.algorithms.hashing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.RandomStream;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RingTest {
    private static final int SEEDS = 200;

    @Test
    void keyIsOwnedByTheFirstPointAtOrAfterItsHash() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Ring ring = Ring.of(new RandomMembers(seed).some(9), 4);
            Circle circle = ring.circle();
            RandomStream random = new RandomStream(seed);
            for (int i = 0; i < 100; i++) {
                long hash = random.next();
                long nearest = hash;
                int owner = -1;
                for (int place = 0; place < circle.size(); place++) {
                    long distance = circle.point(place) - hash;
                    if (owner < 0 || Long.compareUnsigned(distance, nearest) < 0) {
                        nearest = distance;
                        owner = circle.owner(place);
                    }
                }
                assertEquals(owner, ring.locate(hash), "seed " + seed);
            }
        }
    }

    @Test
    void hashEqualToAPointBelongsToIt() {
        Ring ring = Ring.of(Members.named("a", "b", "c"), 8);
        Circle circle = ring.circle();
        for (int place = 0; place < circle.size(); place++) {
            assertEquals(circle.owner(place), ring.locate(circle.point(place)));
            assertEquals(circle.owner((place + 1) % circle.size()), ring.locate(circle.point(place) + 1));
        }
    }

    @Test
    void changedRingEqualsARingBuiltFromScratch() {
        for (long seed = 0; seed < SEEDS; seed++) {
            RandomMembers random = new RandomMembers(seed);
            Ring ring = Ring.of(random.some(20), 10);
            for (int change = 0; change < 20; change++) {
                Members next = random.change(change % 3 == 0 ? random.change(ring.members()) : ring.members());
                ring = ring.with(next);
                assertSame(Ring.of(next, 10), ring, "seed " + seed + ", change " + change);
            }
        }
    }

    private static void assertSame(Ring expected, Ring ring, String message) {
        assertEquals(expected.members(), ring.members(), message);
        assertEquals(expected.circle().size(), ring.circle().size(), message);
        for (int place = 0; place < ring.circle().size(); place++) {
            assertEquals(expected.circle().point(place), ring.circle().point(place), message);
            assertEquals(expected.circle().owner(place), ring.circle().owner(place), message);
            assertEquals(place, ring.circle().placeAt(ring.circle().point(place)), message);
        }
    }

    @Test
    void joinMovesKeysOnlyToTheNewMember() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Members members = new RandomMembers(seed).some(12);
            Ring before = Ring.of(members, 10);
            Ring after = before.with(members.join(new Member("joiner", 2)));
            RandomStream random = new RandomStream(seed);
            for (int i = 0; i < 100; i++) {
                long hash = random.next();
                String owner = after.owner(hash).name();
                assertTrue(
                        owner.equals("joiner")
                                || owner.equals(before.owner(hash).name()),
                        "seed " + seed);
            }
        }
    }

    @Test
    void replicasAreTheFirstDistinctMembersOnTheRing() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Ring ring = Ring.of(new RandomMembers(seed).some(30), 5);
            long hash = new RandomStream(seed).next();
            LinkedHashSet<Member> walk = new LinkedHashSet<>();
            for (int step = 0; step < ring.circle().size(); step++) {
                int place = (ring.circle().placeAt(hash) + step) % ring.circle().size();
                walk.add(ring.members().get(ring.circle().owner(place)));
            }
            for (int count = 1; count < 40; count++) {
                List<Member> expected = walk.stream().limit(count).toList();
                assertEquals(expected, ring.replicas(hash, count), "seed " + seed);
            }
        }
    }

    @Test
    void replicasAcrossZonesStartWithOneMemberPerZone() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Ring ring = Ring.of(new RandomMembers(seed).some(30), 5);
            long hash = new RandomStream(seed).next();
            List<Member> all = ring.replicas(hash, ring.members().size());
            LinkedHashSet<Member> expected = new LinkedHashSet<>();
            LinkedHashSet<String> zones = new LinkedHashSet<>();
            all.stream().filter(member -> zones.add(member.zone())).forEach(expected::add);
            expected.addAll(all);
            for (int count = 1; count <= all.size(); count++) {
                assertEquals(
                        expected.stream().limit(count).toList(),
                        ring.replicasAcrossZones(hash, count),
                        "seed " + seed + ", " + count + " of " + all);
            }
        }
    }

    @Test
    void sharesMatchTheDistributionOfKeys() {
        Ring ring = Ring.of(Members.named("a", "b", "c").change(new Member("b", 3)), 50);
        int keys = 100_000;
        int[] counts = new int[3];
        RandomStream random = new RandomStream(1);
        for (int i = 0; i < keys; i++) {
            counts[ring.locate(random.next())]++;
        }
        double[] shares = ring.shares();
        assertEquals(1, Arrays.stream(shares).sum(), 1e-9);
        for (int member = 0; member < shares.length; member++) {
            // Five standard deviations of a binomial count.
            double deviation = Math.sqrt(shares[member] * (1 - shares[member]) / keys);
            assertEquals(shares[member], (double) counts[member] / keys, 5 * deviation);
        }
        assertTrue(shares[1] > shares[0] + shares[2], Arrays.toString(shares));
    }

    @Test
    void singlePointOwnsAllKeys() {
        Ring ring = Ring.of(Members.named("only"), 1);
        assertEquals("only", ring.owner(Long.MIN_VALUE).name());
        assertEquals(List.of(new Member("only")), ring.replicas(-1, 3));
        assertArrayEquals(new double[] {1}, ring.shares());
    }

    @Test
    void tinyWeightYieldsOnePointAndHugeWeightIsRefused() {
        Members members = Members.named("a", "b");
        assertEquals(
                11, Ring.of(members.change(new Member("a", 1e-9)), 10).circle().size());
        Members huge = members.change(new Member("a", 1e300));
        assertThrows(IllegalArgumentException.class, () -> Ring.of(huge, 10));
        assertThrows(IllegalArgumentException.class, () -> Ring.of(members, 10).with(huge));
        assertThrows(IllegalArgumentException.class, () -> Ring.of(members, 0));
    }
}

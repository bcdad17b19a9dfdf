package dev.orrery.algorithms.hashing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guarantees of each algorithm, for random members and changes. */
@Tag("seeds")
final class AlgorithmTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 15 : 3;
    private static final int KEYS = 500;

    /** The algorithms that move more keys than necessary, or skip full members. */
    private static final Set<Algorithm> MOVE_MORE = EnumSet.of(
            Algorithm.MAGLEV,
            Algorithm.BOUNDED,
            Algorithm.MODULO,
            Algorithm.HAPROXY,
            Algorithm.TWEMPROXY,
            Algorithm.KAFKA,
            Algorithm.ENVOY);

    /** The algorithms that number the members in their given order, as the real products do. */
    private static final Set<Algorithm> ORDERED = EnumSet.of(Algorithm.REDIS, Algorithm.HAPROXY, Algorithm.KAFKA);

    /** The algorithms with which only the last member, in order of the numbers in the names, may join or leave. */
    private static final Set<Algorithm> LAST_ONLY = EnumSet.of(Algorithm.JUMP, Algorithm.JUMPBACK);

    /** The algorithms whose placement depends on earlier changes. */
    private static final Set<Algorithm> REMEMBER = EnumSet.of(
            Algorithm.PARTITIONS,
            Algorithm.REDIS,
            Algorithm.ANCHOR,
            Algorithm.DX,
            Algorithm.MEMENTO,
            Algorithm.CHOOSE_K);

    private static final Set<Algorithm> WEIGHTED = EnumSet.of(
            Algorithm.RING,
            Algorithm.KETAMA,
            Algorithm.PARTITIONS,
            Algorithm.REDIS,
            Algorithm.RENDEZVOUS,
            Algorithm.MAGLEV,
            Algorithm.BOUNDED,
            Algorithm.NGINX,
            Algorithm.HAPROXY,
            Algorithm.TWEMPROXY,
            Algorithm.ENVOY);

    @Test
    void joinMovesKeysOnlyToTheNewMember() {
        for (Algorithm algorithm : EnumSet.complementOf(EnumSet.copyOf(MOVE_MORE))) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Members members = members(1 + seed);
                // The last name, for the algorithms that support no other.
                Placement before = algorithm.place(members);
                Placement after = before.with(members.join(new Member("z")));
                for (long hash : hashes(seed)) {
                    String owner = after.owner(hash).name();
                    if (!owner.equals("z")) {
                        assertEquals(before.owner(hash).name(), owner, algorithm + ", seed " + seed);
                    }
                }
            }
        }
    }

    @Test
    void leaveMovesOnlyTheKeysOfTheRemovedMember() {
        for (Algorithm algorithm : EnumSet.complementOf(EnumSet.copyOf(MOVE_MORE))) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Members members = members(2 + seed);
                String leaver = LAST_ONLY.contains(algorithm)
                        ? "m" + (members.size() - 1)
                        : members.get(seed * 7 % members.size()).name();
                Placement before = algorithm.place(members);
                Placement after = before.with(members.leave(leaver));
                for (long hash : hashes(seed)) {
                    String owner = before.owner(hash).name();
                    if (!owner.equals(leaver)) {
                        assertEquals(owner, after.owner(hash).name(), algorithm + ", seed " + seed);
                    }
                }
            }
        }
    }

    @Test
    void tenthNodeTakesOnlyATenthOfTheKeysWithJump() {
        Members nine = members(9);
        for (Algorithm algorithm : LAST_ONLY) {
            Placement before = algorithm.place(nine);
            Placement after = before.with(nine.join(new Member("m10")));
            assertEquals(200, movedKeys(before, after, hashes(0, 2000)), 40, algorithm.toString());
        }
    }

    @Test
    void fourthNodeMovesThreeOfFourKeysWithModulo() {
        Placement before = Algorithm.MODULO.place(members(3));
        Placement after = before.with(before.members().join(new Member("m3")));
        assertEquals(1500, movedKeys(before, after, hashes(0, 2000)), 60);
    }

    @Test
    void numbersInNamesAreComparedAsNumbers() {
        List<String> names = List.of("a", "b01", "b1", "b2", "b2-9", "b2-10", "b10", "b10a", "b11", "ba", "c");
        List<String> sorted = new ArrayList<>(names);
        Collections.reverse(sorted);
        sorted.sort(NameOrder::compare);
        assertEquals(names, sorted);
    }

    /** Many joins and leaves in a row. If a bucket were lost or used twice, other keys would move. */
    @Test
    void eachOfManyChangesMovesOnlyNecessaryKeys() {
        for (Algorithm algorithm : REMEMBER) {
            for (int seed = 0; seed < SEEDS; seed++) {
                RandomStream random = new RandomStream(seed);
                Members members = members(10);
                Placement placement = algorithm.place(members);
                for (int change = 0; change < 40; change++) {
                    boolean joins = members.size() == 1 || (members.size() < 20 && random.below(2) == 0);
                    Members next = joins
                            ? members.join(new Member("m" + random.below(100) + "-" + change))
                            : members.leave(random.pick(members.list()).name());
                    Placement changed = placement.with(next);
                    for (int i = 0; i < 50; i++) {
                        long hash = random.next();
                        String had = placement.owner(hash).name();
                        String has = changed.owner(hash).name();
                        boolean must = next.indexOf(had) < 0 || members.indexOf(has) < 0;
                        assertTrue(must || had.equals(has), algorithm + ", seed " + seed + ", change " + change);
                    }
                    members = next;
                    placement = changed;
                }
            }
        }
    }

    @Test
    void placementOfStatelessAlgorithmsDoesNotDependOnEarlierChanges() {
        for (Algorithm algorithm : EnumSet.complementOf(EnumSet.copyOf(REMEMBER))) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Members members = members(5);
                Placement direct = algorithm.place(members);
                Placement byDetours = direct.with(members.leave("m3").join(new Member("y")))
                        .with(members.join(new Member("x")).leave("m1"))
                        .with(members);
                for (long hash : hashes(seed)) {
                    assertEquals(direct.owner(hash), byDetours.owner(hash), algorithm + ", seed " + seed);
                }
            }
        }
    }

    @Test
    void placementOfStatefulAlgorithmsDependsOnEarlierChanges() {
        for (Algorithm algorithm : REMEMBER) {
            Members members = members(5);
            Placement direct = algorithm.place(members);
            int different = 0;
            for (String first : List.of("m1", "m3")) {
                Placement byDetour = direct.with(members.leave("m1").leave("m3"))
                        .with(members.leave(first))
                        .with(members);
                for (long hash : hashes(1)) {
                    different += direct.owner(hash).equals(byDetour.owner(hash)) ? 0 : 1;
                }
            }
            assertTrue(different > 0, algorithm.toString());
        }
    }

    @Test
    void sharesAreProportionalToTheWeights() {
        Members members = members(4).change(new Member("m2", 3));
        for (Algorithm algorithm : WEIGHTED) {
            // With so many points, the standard deviation is small compared with the tolerance.
            Placement placement =
                    algorithm == Algorithm.RING ? algorithm.place(members, 5_000) : algorithm.place(members);
            int[] counts = new int[4];
            for (int owner : placement.locateAll(hashes(1, 60_000))) {
                counts[owner]++;
            }
            double tolerance = switch (algorithm) {
                case KETAMA, BOUNDED, NGINX, HAPROXY, TWEMPROXY, ENVOY -> 0.08;
                default -> 0.015;
            };
            assertEquals(0.5, counts[2] / 60_000.0, tolerance, algorithm.toString());
        }
        for (Algorithm algorithm : EnumSet.complementOf(EnumSet.copyOf(WEIGHTED))) {
            assertThrows(IllegalArgumentException.class, () -> algorithm.place(members), algorithm.toString());
            Placement even = algorithm.place(members(4));
            assertThrows(IllegalArgumentException.class, () -> even.with(members), algorithm.toString());
        }
    }

    @Test
    void replicasAreDistinctAndStartWithTheOwner() {
        for (Algorithm algorithm : Algorithm.values()) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Members members = members(1 + seed % 9);
                if (algorithm.place(members) instanceof ReplicatedPlacement placement) {
                    for (long hash : hashes(seed, 50)) {
                        List<Member> all = placement.replicas(hash, members.size() + 1);
                        assertEquals(placement.owner(hash), all.get(0), algorithm + ", seed " + seed);
                        assertEquals(members.size(), new LinkedHashSet<>(all).size(), algorithm + ", seed " + seed);
                        for (int count = 1; count < all.size(); count++) {
                            assertEquals(all.subList(0, count), placement.replicas(hash, count), algorithm.toString());
                        }
                        assertEquals(all, placement.replicasAcrossZones(hash, members.size()), algorithm.toString());
                    }
                }
            }
        }
    }

    /** With many members and weights, some of which are too small for a point. */
    @Test
    void longerPreferenceListStartsWithTheShorterOne() {
        for (Algorithm algorithm : WEIGHTED) {
            // The load balancers have no replicas, and reject fractional weights.
            if (algorithm.place(members(1)) instanceof Balancer) {
                continue;
            }
            for (int seed = 0; seed < SEEDS; seed++) {
                if (algorithm.place(new RandomMembers(seed).some(60)) instanceof ReplicatedPlacement placement) {
                    for (long hash : hashes(seed, 5)) {
                        List<Member> all =
                                placement.replicas(hash, placement.members().size());
                        assertEquals(placement.owner(hash), all.get(0), algorithm + ", seed " + seed);
                        for (int count = 1; count < all.size(); count++) {
                            assertEquals(
                                    all.subList(0, count),
                                    placement.replicas(hash, count),
                                    algorithm + ", seed " + seed);
                        }
                    }
                }
            }
        }
    }

    @Test
    void onlyOrderedAlgorithmsDependOnTheOrderOfTheMembers() {
        for (Algorithm algorithm : Algorithm.values()) {
            Members members = members(7);
            List<Member> reversed = new ArrayList<>(members.list());
            Collections.reverse(reversed);
            Placement one = algorithm.place(members);
            Placement other = algorithm.place(Members.of(0, reversed));
            assertEquals(ORDERED.contains(algorithm), movedKeys(one, other, hashes(1)) > 0, algorithm.toString());
        }
    }

    @Test
    void singleMemberOwnsAllKeys() {
        for (Algorithm algorithm : Algorithm.values()) {
            Placement placement = algorithm.place(members(3));
            placement = placement.with(placement.members().leave("m0"));
            placement = placement.with(placement.members().leave("m1"));
            for (long hash : new long[] {0, -1, Long.MIN_VALUE, Long.MAX_VALUE, 42}) {
                assertEquals("m2", placement.owner(hash).name(), algorithm.toString());
                assertEquals("m0", algorithm.place(members(1)).owner(hash).name(), algorithm.toString());
            }
            Placement others = placement.with(Members.named("x", "y"));
            assertEquals(2, others.members().size(), algorithm.toString());
            assertTrue(others.locate(42) < 2, algorithm.toString());
        }
    }

    private static Members members(int count) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new Member("m" + i));
        }
        return Members.of(0, members);
    }

    private static long[] hashes(long seed) {
        return hashes(seed, KEYS);
    }

    private static long[] hashes(long seed, int count) {
        RandomStream random = new RandomStream(seed);
        long[] hashes = new long[count];
        for (int i = 0; i < count; i++) {
            hashes[i] = random.next();
        }
        return hashes;
    }

    private static int movedKeys(Placement before, Placement after, long[] hashes) {
        return (int) LongStream.of(hashes)
                .filter(hash ->
                        !before.owner(hash).name().equals(after.owner(hash).name()))
                .count();
    }
}

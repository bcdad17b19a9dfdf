package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.TestCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.Nemesis.Profile;
import dev.orrery.sim.fault.NemesisScript.Episode;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NemesisTest {
    private static final int MANY = 20_000;

    private static Nemesis nemesis(Profile profile, boolean swarm, int intensity) {
        return new Nemesis(profile, swarm, Probability.percent(intensity), Budget.MINORITY);
    }

    private static NemesisScript script(boolean swarm, int intensity, long seed) {
        return new NemesisScript(nemesis(Profile.ALL, swarm, intensity), Mix.mix64(seed), 0, List.of(), false);
    }

    @ParameterizedTest
    @CsvSource({"25s, , 6.4", "30s, , 12.8", "60s, , 25.6", "9h, , 51.2", "30s, 15s..20s, 40", "9h, 1s, 2"})
    void lengthsScaleWithTheRunAndKeepTheIntensity(String horizon, @Nullable String lengths, double longestSeconds) {
        Nemesis nemesis =
                nemesis(Profile.ALL, false, 30).with(lengths == null ? null : DurationRange.parse(lengths), List.of());
        NemesisScript script = new NemesisScript(nemesis, 1, Durations.parse(horizon), List.of(), false);
        LongSummaryStatistics active = new LongSummaryStatistics();
        long now = 0;
        for (int i = 0; i < MANY; i++) {
            Episode episode = script.next(0, Long.MAX_VALUE);
            active.accept(episode.end() - episode.begin());
            now += episode.end();
        }
        assertEquals(longestSeconds, active.getMax() / 1e9, longestSeconds / 100, "key 1");
        assertEquals(0.3, (double) active.getSum() / now, 0.01, "key 1");
    }

    @Test
    void scriptDependsOnTheSeed() {
        for (long seed = 0; seed < 50; seed++) {
            Episode episode = script(true, 30, seed).next(0, Long.MAX_VALUE);
            assertEquals(episode, script(true, 30, seed).next(0, Long.MAX_VALUE), "seed " + seed);
            assertFalse(episode.equals(script(true, 30, seed + 1).next(0, Long.MAX_VALUE)), "seed " + seed);
        }
    }

    @Test
    void withoutSwarmAllKindsAreEquallyFrequent() {
        Mixture even = Mixture.even(RandomFault.of(Profile.ALL));
        int kinds = RandomFault.of(Profile.ALL).size();
        Map<RandomFault, Integer> picks = picks(even, MANY);
        assertEquals(kinds, picks.size());
        double expected = (double) MANY / kinds;
        double fiveDeviations = 5 * StrictMath.sqrt(expected * (1 - 1.0 / kinds));
        picks.forEach((kind, count) -> assertEquals(expected, count, fiveDeviations, kind.name()));
    }

    private static Map<RandomFault, Integer> picks(Mixture mixture, int count) {
        RandomStream random = new RandomStream(5);
        Map<RandomFault, Integer> picks = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            picks.merge(mixture.pick(random), 1, Integer::sum);
        }
        return picks;
    }

    @Test
    void swarmTurnsEachKindOffInHalfOfTheRuns() {
        int runs = 4_000;
        Map<RandomFault, Map<Long, Integer>> weights = new LinkedHashMap<>();
        for (int run = 0; run < runs; run++) {
            Mixture drawn = Mixture.drawn(RandomFault.of(Profile.ALL), Mix.mix64(run));
            for (RandomFault kind : RandomFault.of(Profile.ALL)) {
                weights.computeIfAbsent(kind, each -> new TreeMap<>()).merge(drawn.weight(kind), 1, Integer::sum);
            }
        }
        weights.forEach((kind, counts) -> {
            // Half of the runs, with a deviation of 31.6, and an eighth with one of 20.9; five of them.
            assertEquals(runs / 2.0, counts.getOrDefault(0L, 0), 158, kind.name());
            for (long weight = 1; weight <= 8; weight *= 2) {
                assertEquals(runs / 8.0, counts.getOrDefault(weight, 0), 105, kind.name());
            }
        });
    }

    @Test
    void kindsArePickedByWeight() {
        for (int run = 0; run < 20; run++) {
            Mixture drawn = Mixture.drawn(RandomFault.of(Profile.NETWORK), Mix.mix64(run));
            double sum = RandomFault.of(Profile.NETWORK).stream()
                    .mapToLong(drawn::weight)
                    .sum();
            Map<RandomFault, Integer> picks = picks(drawn, MANY);
            for (RandomFault kind : RandomFault.of(Profile.NETWORK)) {
                double share = drawn.weight(kind) / sum;
                double fiveDeviations = 5 * StrictMath.sqrt(MANY * share * (1 - share));
                assertEquals(MANY * share, picks.getOrDefault(kind, 0), fiveDeviations, run + ": " + kind);
            }
        }
    }

    @Test
    void swarmHasAtLeastOneKind() {
        for (int run = 0; run < 2_000; run++) {
            // Of a profile of one kind, half of the draws would be empty.
            assertEquals(
                    1,
                    picks(Mixture.drawn(RandomFault.of(Profile.PARTITIONS), Mix.mix64(run)), 1)
                            .size(),
                    "run " + run);
        }
    }

    @Test
    void intensityIsTheShareOfTimeWithFaults() {
        for (int intensity : new int[] {5, 30, 80, 100}) {
            NemesisScript script = script(false, intensity, intensity);
            long now = 0;
            long active = 0;
            for (int i = 0; i < MANY; i++) {
                Episode episode = script.next(now, Long.MAX_VALUE);
                active += episode.end() - episode.begin();
                now = episode.end();
            }
            // Lengths deviate by 1.07 of their mean, windows by 0.58 of theirs, and the mean of 20,000 by 1/141 of
            // that: less
            // than 0.0087 together, of which the share feels the part that is quiet; five of them.
            double share = intensity / 100.0;
            assertEquals(share, (double) active / now, 5 * 0.0087 * share * (1 - share) + 1e-9, intensity + "%");
        }
    }

    @Test
    void swarmDrawsItsIntensityAroundTheGivenOne() {
        double sum = 0;
        int runs = 1_000;
        for (int run = 0; run < runs; run++) {
            NemesisScript script = script(true, 30, run);
            long now = 0;
            long active = 0;
            for (int i = 0; i < 50; i++) {
                Episode episode = script.next(now, Long.MAX_VALUE);
                active += episode.end() - episode.begin();
                now = episode.end();
            }
            sum += (double) active / now;
        }
        // Even from 7.5 to 52.5 %: a deviation of 13 of one, 0.41 of the mean, five of which are 2.1. A share of 50
        // episodes is
        // biased by less than its squared relative deviation, 1.2² / 50 = 3 %, of itself: 0.9.
        assertEquals(30, 100 * sum / runs, 2.1 + 0.9);
    }

    @Test
    void episodesHaveAllLengthsAndOneToThreeFaults() {
        NemesisScript script = script(false, 50, 3);
        int[] doublings = new int[6];
        int[] sizes = new int[4];
        for (int i = 0; i < MANY; i++) {
            Episode episode = script.next(0, Long.MAX_VALUE);
            long tenths = (episode.end() - episode.begin()) / 100_000_000;
            doublings[63 - Long.numberOfLeadingZeros(tenths)]++;
            // A torn disk comes with its kill.
            long extra = episode.faults().stream()
                    .filter(planned -> planned.fault().action() instanceof DiskFault.Torn)
                    .count();
            sizes[episode.faults().size() - (int) extra]++;
        }
        for (int each : doublings) {
            // A sixth, with a deviation of 52.7; five of them.
            assertEquals(MANY / 6.0, each, 264);
        }
        // A half and two quarters, with deviations of 70.7 and 61.2; five of them.
        assertEquals(MANY / 2.0, sizes[1], 354);
        assertEquals(MANY / 4.0, sizes[2], 307);
        assertEquals(MANY / 4.0, sizes[3], 307);
    }

    @Test
    void faultsEndWithTheirEpisode() {
        NemesisScript script = script(true, 50, 3);
        for (int i = 0; i < 2_000; i++) {
            Episode episode = script.next(7 * SECOND, Long.MAX_VALUE);
            for (PlannedFault planned : episode.faults()) {
                long at = ((Timing.At) planned.timing()).time();
                long length = planned.length() == null ? 0 : planned.length().max();
                assertTrue(at >= episode.begin() && at + length <= episode.end(), planned::toString);
            }
        }
    }

    @Test
    void profilesSelectKinds() {
        assertEquals(List.of("partition"), kinds(Profile.PARTITIONS));
        assertEquals(
                List.of("bandwidth", "clog", "corrupt", "delay", "duplicate", "loss", "partition", "reorder"),
                kinds(Profile.NETWORK));
        assertEquals(List.of("kill", "pause", "rolling", "slow", "stop"), kinds(Profile.CRASHES));
        assertEquals(List.of("clock-drift", "clock-jump", "clock-skew", "clock-strobe"), kinds(Profile.CLOCKS));
        assertEquals(
                List.of("add-node", "remove-node", "replace-node", "transfer-leadership"), kinds(Profile.MEMBERSHIP));
        assertTrue(kinds(Profile.DISKS).stream().allMatch(kind -> kind.startsWith("disk-") || kind.equals("kill")));
        assertFalse(kinds(Profile.ALL).contains("add-node"));
    }

    private static List<String> kinds(Profile profile) {
        RandomStream random = new RandomStream(9);
        return RandomFault.of(profile).stream()
                .map(kind -> kind.generator()
                        .faults(random, 0, SECOND)
                        .get(0)
                        .fault()
                        .kind())
                .collect(Collectors.toCollection(TreeSet::new))
                .stream()
                .toList();
    }

    @Test
    void allKindsGenerateValidFaults() {
        RandomStream random = new RandomStream(9);
        for (Profile profile : Profile.values()) {
            for (RandomFault kind : RandomFault.of(profile)) {
                for (int i = 0; i < 500; i++) {
                    long length = 1 + random.below(6 * SECOND);
                    assertFalse(kind.generator().faults(random, 0, length).isEmpty());
                }
            }
        }
    }

    private static TestCluster suffering(long seed, Budget budget) {
        Nemesis nemesis = new Nemesis(Profile.DISKS, false, Probability.ALWAYS, budget);
        return new TestCluster(seed, 5, new FaultPlan(List.of(), nemesis, null)).run(9 * SECOND);
    }

    @Test
    void budgetIsKeptAndHeldBackFaultsAreReported() {
        int heldBack = 0;
        for (long seed = 0; seed < 4; seed++) {
            TestCluster cluster = suffering(seed, Budget.MINORITY);
            TreeSet<NodeId> damaged = new TreeSet<>();
            for (ExecutedFault executed : cluster.faults.executed()) {
                Fault fault = executed.planned().fault();
                assertFalse(isWipe(fault), "seed " + seed);
                if (fault.action() instanceof DiskFault.BitRot
                        || fault.action() instanceof DiskFault.Misdirected
                        || fault.action() instanceof DiskFault.SyncError) {
                    damaged.addAll(executed.nodes());
                }
            }
            assertTrue(damaged.size() <= 2, "seed " + seed);
            heldBack += cluster.faults.heldBack().size();
        }
        assertTrue(heldBack > 0);
    }

    private static boolean isWipe(Fault fault) {
        return fault.action() instanceof ProcessFault.Kill kill && kill.disk() == CrashPolicy.WIPE;
    }

    @Test
    void largerBudgetAllowsWipes() {
        TestCluster cluster = suffering(1, new Budget(5, 5, 5));
        assertEquals(List.of(), cluster.faults.heldBack());
        assertTrue(cluster.faults.executed().stream()
                .anyMatch(executed -> isWipe(executed.planned().fault())));
    }

    @Test
    void heldBackFaultNamesTheReason() {
        String words = Arrays.stream(new long[] {0, 1, 2})
                .mapToObj(seed -> String.join(
                        "\n", suffering(seed, Budget.MINORITY).faults.heldBack()))
                .collect(Collectors.joining("\n"));
        assertTrue(words.contains(": 1 of 5 servers would be wiped, and 0 are allowed"), words);
        assertTrue(words.contains(": 3 of 5 servers would be damaged, and 2 are allowed"), words);
    }

    /** Returns the number of servers replaced or removed in 40 s, with three servers and a nemesis for the membership. */
    private static long taken(long seed, Supplier<List<List<NodeId>>> deciding) {
        Nemesis nemesis = new Nemesis(Profile.MEMBERSHIP, false, Probability.ALWAYS, Budget.MINORITY);
        TestCluster cluster = new TestCluster(seed, 3, new FaultPlan(List.of(), nemesis, null));
        cluster.faults.electorates(deciding);
        return cluster.run(40 * SECOND).faults.executed().stream()
                .map(executed -> executed.planned().fault())
                .filter(fault -> fault.action() instanceof MembershipFault.ReplaceNode
                        || fault.action() instanceof MembershipFault.RemoveNode)
                .count();
    }

    @Test
    void replacedServerCountsAsLostOnlyWhileItVotes() {
        List<NodeId> first = List.of(new NodeId(0, "n1"), new NodeId(1, "n2"), new NodeId(2, "n3"));
        for (long seed = 0; seed < 4; seed++) {
            assertTrue(taken(seed, List::of) > 10, "seed " + seed);
            assertEquals(1, taken(seed, () -> List.of(first)), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void serversAreDownForTheGivenLength(boolean shortensCrashes, boolean isHonoured) {
        Nemesis nemesis = nemesis(Profile.CRASHES, false, 30).with(DurationRange.parse("10s"), List.of());
        NemesisScript script = new NemesisScript(nemesis, 1, 0, List.of(), shortensCrashes);
        long shortest = Long.MAX_VALUE;
        for (int i = 0; i < 200; i++) {
            for (PlannedFault planned : script.next(0, Long.MAX_VALUE).faults()) {
                FaultAction action = planned.fault().action();
                DurationRange down = action instanceof ProcessFault.Rolling rolling
                        ? rolling.down()
                        : action instanceof ProcessFault.Shutdown shutdown ? shutdown.restartAfter() : null;
                shortest = down == null ? shortest : Math.min(shortest, down.min());
            }
        }
        assertEquals(isHonoured, shortest == Durations.parse("10s"), "key 1");
    }
}

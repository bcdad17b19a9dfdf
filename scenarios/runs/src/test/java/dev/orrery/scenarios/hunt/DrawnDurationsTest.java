package dev.orrery.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The durations of the variations with seeds 1 to 60. */
final class DrawnDurationsTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<Scenario> FENCED = variations(true);

    private static Scenario base(boolean fencing) {
        return Objects.requireNonNull(ScenarioReader.read("base.yaml", """
        name: base
        system: {name: raft-lock, servers: 3, options: {lease: 10s, fencing: FENCING}}
        duration: 1m
        workload: {name: critical-section}
        heal: {at: 30s, converge-within: 25s}
        hunt: true
        """.replace("FENCING", String.valueOf(fencing)))
                .scenario());
    }

    private static List<Scenario> variations(boolean fencing) {
        Scenario base = base(fencing);
        return LongStream.rangeClosed(1, 60)
                .mapToObj(seed -> Variation.of(base, new Seed(seed)))
                .toList();
    }

    private static long work(Scenario variation) {
        return DurationRange.parse(variation.workload().options().texts().getOrDefault("length", ""))
                .max();
    }

    private static long option(Scenario variation, String name) {
        return Durations.parse(variation.system().options().texts().getOrDefault(name, ""));
    }

    @Test
    void workOfTenMillisecondsGrowsBeyondTheLease() {
        assertTrue(FENCED.stream().anyMatch(variation -> work(variation) > 10 * SECOND));
    }

    @Test
    void explicitDurationOfTheSystemStays() {
        assertEquals(
                Set.of(10 * SECOND),
                FENCED.stream().map(variation -> option(variation, "lease")).collect(Collectors.toSet()));
    }

    @Test
    void lockWithoutFencingKeepsItsDurations() {
        assertEquals(
                Set.of(SECOND / 100),
                variations(false).stream().map(DrawnDurationsTest::work).collect(Collectors.toSet()));
    }

    @Test
    void onlyDurationsThatKeepTheSystemLiveMeetAHeal() {
        assertEquals(
                Set.of(SECOND / 100),
                FENCED.stream()
                        .filter(variation -> variation.faults().heal() != null)
                        .map(DrawnDurationsTest::work)
                        .collect(Collectors.toSet()));
    }

    @Test
    void healAllowsForTheDrawnDelays() {
        long delayed = 0;
        for (Scenario variation : FENCED) {
            Heal heal = variation.faults().heal();
            long delays = option(variation, "lock-delay") + option(variation, "expiry-interval");
            if (heal != null && delays > 0) {
                assertEquals(25 * SECOND + 4 * delays, heal.convergeWithin());
                delayed++;
            }
        }
        assertTrue(delayed > 0);
    }

    @Test
    void checkWithADeadlineRunsInEveryTwentiethSeed() {
        assertEquals(
                List.of(FENCED.get(19), FENCED.get(39), FENCED.get(59)),
                FENCED.stream()
                        .filter(variation ->
                                variation.checks().stream().map(Check::name).anyMatch("deadlock-free"::equals))
                        .toList());
    }

    @Test
    void scopeListsWhatAHuntLeavesAlone() {
        HuntScope scope = HuntScope.of(base(true));
        assertEquals(List.of("lease"), scope.set());
        assertEquals(List.of("deadlock-free"), scope.skipped());
        assertEquals(
                List.of(false, true),
                List.of(
                        scope.fixed().contains("poll"),
                        HuntScope.of(base(false)).fixed().contains("poll")));
    }
}

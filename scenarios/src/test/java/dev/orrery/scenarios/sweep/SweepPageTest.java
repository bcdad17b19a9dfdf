package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.sweep.SeedSpread.Sample;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SweepPageTest {
    @Test
    void spreadMatchesSortedValuesInBoundedMemory() {
        SeedSpread spread = new SeedSpread();
        // A permutation of 0..99,999 microseconds.
        for (long seed = 0; seed < 100_000; seed++) {
            spread.add(new Sample(seed * 7 % 100_000 * 1_000, false, seed));
        }
        assertEquals(List.of("50ms", "90ms"), List.of(spread.percentile(50), spread.percentile(90)));
        assertEquals(
                List.of(42_857L, 85_714L, 28_571L),
                spread.worst().stream().map(Sample::seed).toList());
        assertTrue(spread.curve().size() < 3_000);
    }

    @Test
    void percentileAboveALowerBoundIsALowerBound() {
        SeedSpread spread = new SeedSpread();
        for (long seed = 1; seed <= 4; seed++) {
            spread.add(new Sample(seed * 1_000_000, seed == 3, seed));
        }
        assertEquals(List.of("2ms", ">=4ms"), List.of(spread.percentile(50), spread.percentile(90)));
    }

    @Test
    void impactAgreesWithSingleRuns() throws Exception {
        Tally tally = Sweeps.sweep(Sweeps.CAREFUL, "5", 1).tally();
        for (Sample worst :
                Objects.requireNonNull(tally.impact.spreads.get("p99 latency")).worst()) {
            RunResult alone = Runs.run(Sweeps.subject(Sweeps.CAREFUL), new Seed(worst.seed()), RunOptions.DEFAULT)
                    .result();
            assertEquals(alone.requests().latency("all").orElseThrow().p99(), worst.nanos());
        }
        assertEquals(
                tally.sums().requests().due(),
                tally.impact.kinds.values().stream()
                        .mapToLong(kind -> kind.requests().due())
                        .sum());
    }

    @Test
    void failureHasItsCommand() throws Exception {
        Summary summary = new Summary(Sweeps.sweep(Sweeps.FORGETFUL, "60", 1));
        String page = new SweepPage(summary).html();
        assertTrue(page.contains("class=\"verdict fail\""));
        assertTrue(page.contains("orrery shrink forgetful.yaml --seed "
                + new Seed(summary.failures().get(0).shortest()).brief()));
    }

    @Test
    void listsEveryFailingSeed() throws Exception {
        Summary summary = new Summary(Sweeps.sweep(Sweeps.FORGETFUL, "60", 1));
        List<Long> listed = Pattern.compile("class=\"seeds\">Seeds: ([^<]*)")
                .matcher(new SweepPage(summary).html())
                .results()
                .flatMap(seeds -> Stream.of(seeds.group(1).split(", ", -1)))
                .map(Long::decode)
                .sorted()
                .toList();
        assertTrue(listed.size() > 3, listed::toString);
        assertEquals(summary.failedSeeds(), listed);
    }

    @Test
    void countsTheSeedsThatAreNotListed() throws Exception {
        Group group =
                new Summary(Sweeps.sweep(Sweeps.FORGETFUL, "60", 1)).failures().get(0);
        assertEquals(new Seed(group.smallest()).brief() + " and " + (group.count() - 1) + " more", group.listed(1));
    }

    @Test
    void heatMapShowsWhichRolesEachFaultHit() throws Exception {
        String page = new SweepPage(new Summary(Sweeps.sweep(Sweeps.CAREFUL, "4", 1))).html();
        assertTrue(page.matches("(?s).*<td>kill</td>[^\n]* 70%[^>]*>4</td>.*"));
        assertFalse(page.contains("<td>stop</td>"));
    }
}

package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.sim.Progress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first rounds of one family's campaign. They are the only test for the bugs that PIT generates; {@code docs/sweeps.md} has the command. */
@Tag("long")
final class GeneratedBugsTest {
    private static final int SEEDS_PER_SCENARIO = 20;

    /** A bug that turns a feature off breaks no check, but leaves an event or a rare situation untried. */
    @Test
    void firstRoundsPassAndReachEachEventAndSituation() {
        String name = System.getProperty("mutation.family", "raft");
        MutantFamily family = MutantFamily.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        Campaign.RunRange round = Campaign.RunRange.first(
                (long) SEEDS_PER_SCENARIO * family.scenarios().size());

        CampaignResult result = Campaign.run(family, Mutants.NONE, round, 1, Progress.NONE);

        assertNull(result.failure());
        assertEquals(
                List.of(),
                ChosenHoles.withoutReason(family, result.holes()).stream()
                        .filter(hole -> Set.of("code", "events").contains(hole.what()))
                        .toList());
    }
}

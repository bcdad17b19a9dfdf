package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.StoreTrials;
import dev.orrery.scenarios.invocation.Reproduction;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A simulation test runs the seeds of its annotation or of a system property, each on a new instance, and reports the first that fails. */
final class SeedsTest {
    @BeforeEach
    void forget() {
        StoreTrials.SEEDS.clear();
    }

    @Test
    void theSeedsOfTheAnnotationRunAfterItsRegressions() {
        assertEquals("", Launched.run(StoreTrials.class, "remembersItsSeeds").failure());
        assertEquals(
                Set.of("0x0", "0x1", "0x2", "0x3", "0x4", "0x5", "0x6", "0x7", "0x2A", "0xFFFFFFFFFFFFFFFF"),
                StoreTrials.SEEDS);
    }

    @Test
    void aPropertySelectsOneSeed() {
        assertEquals(
                "",
                Launched.run(StoreTrials.class, "remembersItsSeeds", "orrery.seed", "0x2B")
                        .failure());
        assertEquals(Set.of("0x2B"), StoreTrials.SEEDS);
    }

    @Test
    @Tag("slow")
    void aPropertyReplacesTheNumberOfSeeds() {
        assertEquals(
                "",
                Launched.run(StoreTrials.class, "remembersItsSeeds", "orrery.seeds", "2")
                        .failure());
        assertEquals(Set.of("0x0", "0x1", "0x2A", "0xFFFFFFFFFFFFFFFF"), StoreTrials.SEEDS);
    }

    @Test
    void anInvalidSeedIsAnError() {
        String failure = Launched.run(StoreTrials.class, "remembersItsSeeds", "orrery.seed", "many")
                .failure();
        assertEquals(
                "orrery.seed: 'many' is not a seed: use a number from 0 to 18446744073709551615, or 0x and 16 hex digits",
                failure);
    }

    @Test
    void theFirstFailingSeedIsReportedWithTheCommandThatRepeatsIt() {
        String failure = Launched.run(StoreTrials.class, "failsFromSeed7On", "orrery.shrink", "0s")
                .failure();
        assertTrue(failure.startsWith("seed 0x7 fails, and the 7 seeds before it pass: not this one"), failure);
        assertTrue(
                failure.endsWith("mvn test -Dtest=" + Reproduction.quoted("StoreTrials#failsFromSeed7On") + " "
                        + Reproduction.quoted("-Dorrery.seed=0x7")),
                failure);
    }

    @Test
    void aHuntPassesWithAFewVariationsThatTestNothing() {
        assertEquals(
                "",
                Launched.run(StoreTrials.class, "huntWhoseFirstSeedGetsNoResponse")
                        .failure());
    }

    @Test
    @Tag("slow")
    void aHuntFailsIfNoVariationTestsAnything() {
        assertTrue(Launched.run(StoreTrials.class, "huntWithoutAnyResponse")
                .failure()
                .startsWith("only 0 of 3 "));
    }
}

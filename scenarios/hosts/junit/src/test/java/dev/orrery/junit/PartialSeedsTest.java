package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.PartialSeeds;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** The seeds that run to the end decide a test, and a test without such a seed does not pass. */
final class PartialSeedsTest {
    private static Throwable thrown(String method) {
        return Launched.run(PartialSeeds.class, method).thrown().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"skipsSeed0AndPasses", "endsEarlyInSeed0"})
    void otherSeedsMakeUpForSeed0(String method) {
        assertEquals(Optional.empty(), Launched.run(PartialSeeds.class, method).thrown());
    }

    @Test
    void seedAfterASkippedSeedFailsTheTest() {
        String message = assertInstanceOf(AssertionError.class, thrown("skipsSeed0AndFailsSeed2"))
                .toString();
        assertTrue(message.contains("-Dorrery.seed=0x2"), message);
    }

    @Test
    void rulesAreCheckedAlthoughSeed0IsSkipped() {
        assertInstanceOf(BrokenRuleError.class, thrown("skipsSeed0AndReadsTheClock"));
    }

    @Test
    void testIsSkippedIfAllSeedsAre() {
        assertInstanceOf(TestAbortedException.class, thrown("skipsAllSeeds"));
    }

    @Test
    void testFailsIfNoSeedRunsToItsEnd() {
        String message = assertInstanceOf(AssertionError.class, thrown("endsEarlyInAllSeeds"))
                .toString();
        assertTrue(message.contains("no seed ran the whole test"), message);
    }
}

package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.example.StoreTrials;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenario files are tests, and the saved case of a bug passes only when the bug is fixed. */
@Tag("slow")
final class SavedCasesTest {
    @Test
    void aSavedCaseFailsWithTheBug() {
        Launched launched = Launched.run(StoreTrials.class, "casesWithTheBug");
        assertTrue(launched.results().containsKey("stale-read.yaml"), launched::toString);
        assertTrue(launched.failure().startsWith("stale-read.yaml: linearizable failed"), launched.failure());
    }

    @Test
    void aSavedCasePassesWithoutTheBug() {
        assertEquals("", Launched.run(StoreTrials.class, "casesWithoutTheBug").failure());
    }

    @Test
    void aFailureOfTheSavedRunStandsAlthoughTheWholeLoadPasses() {
        String failure = Launched.run(StoreTrials.class, "lockCaseThatPassesWithItsWholeLoad")
                .failure();
        assertTrue(failure.startsWith("slow-acquisition.yaml: deadlock-free failed"), failure);
    }

    @Test
    void aReleaseThatShrinkingRemovedIsNotADeadlock() {
        assertEquals(
                "",
                Launched.run(StoreTrials.class, "lockCaseThatBlocksOnlyBehindARemovedRelease")
                        .failure());
    }

    @Test
    void aScenarioOfASystemOnTheClassPathNeedsNoCode() {
        assertEquals("", Launched.run(StoreTrials.class, "bundledScenario").failure());
    }
}

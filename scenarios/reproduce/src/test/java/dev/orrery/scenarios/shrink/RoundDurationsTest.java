package dev.orrery.scenarios.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RoundDurationsTest {
    private static final long MS = 1_000_000;

    @Test
    void shorterDurationsAreOneTwoAndFiveTimesPowersOfTen() {
        assertEquals(List.of(MS, 2 * MS, 5 * MS, 10 * MS, 20 * MS), RoundDurations.below(50 * MS));
        assertEquals(List.of(), RoundDurations.below(MS));
    }

    @Test
    void rounderDurationsAreNearTheOriginal() {
        assertEquals(
                List.of(1_000 * MS, 1_200 * MS, 1_300 * MS, 1_230 * MS, 1_240 * MS),
                RoundDurations.rounder(1_234 * MS));
        assertEquals(List.of(), RoundDurations.rounder(10_000 * MS));
    }

    @Test
    void durationIsRoundedUpToTwoDigits() {
        assertEquals(12_000 * MS, RoundDurations.roundUp(11_139_826_673L));
        assertEquals(690 * MS, RoundDurations.roundUp(684_286_726));
        assertEquals(7, RoundDurations.roundUp(7));
        assertEquals(99, RoundDurations.roundUp(99));
    }
}

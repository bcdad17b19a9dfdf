package dev.orrery.scenarios.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.sweep.SummaryJson.Pace;
import org.junit.jupiter.api.Test;

final class SweepOutputTest {

    @Test
    void slowSweepReportsTheTimePerSeed() {
        assertEquals(", 2.50s per seed", SweepOutput.rate(new Pace(4, 10_000_000_000L, 1)));
        assertEquals(", 40/s", SweepOutput.rate(new Pace(400, 10_000_000_000L, 1)));
        assertEquals("", SweepOutput.rate(new Pace(0, 1, 1)));
    }
}

package dev.orrery.algorithms.file.check;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.dynamo.load.Balance;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The check on the loads that a bug of the placement would cause. */
final class BalancedLoadTest {
    @Test
    void serverWithMostOfTheDataIsReported() {
        Balance expected = new Balance(4e6, 0.01, 3);
        LongSummaryStatistics bytes =
                LongStream.of(1_000_000, 1_000_000, 10_000_000).summaryStatistics();
        String violation = String.valueOf(new BalancedLoad().compare(bytes, expected, expected));
        assertTrue(violation.startsWith("1.0 to 10.0 MB per server"), violation);
    }

    @Test
    void serversWithinTheExpectedSpreadPass() {
        Balance expected = new Balance(4e6, 0.01, 3);
        LongSummaryStatistics bytes =
                LongStream.of(3_990_000, 4_000_000, 4_010_000).summaryStatistics();
        assertNull(new BalancedLoad().compare(bytes, expected, expected));
    }
}

package dev.orrery.scenarios.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class HistorySizeTest {
    private static final String READ = """
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 123456}
            """;

    @Test
    void operationsOfALongFileAreEstimatedFromItsBeginning() {
        HistorySize size = size(READ.repeat(10_000));

        assertTrue(Math.abs(size.operations() - 10_000) < 20, size::toString);
        assertTrue(size.exceeds(3 << 20));
        assertFalse(size.exceeds(4 << 20));
    }

    @Test
    void messageNamesOperationsMemoryAndRemedy() {
        assertEquals(
                "roughly 10 operations need about 1.5 GB of memory, but the JVM heap is limited to 1.0 GB; increase it, for example with"
                        + " JAVA_TOOL_OPTIONS=-Xmx2g, or check only some of the keys",
                size(READ.repeat(10)).tooLargeFor(1 << 30));
    }

    private HistorySize size(String text) {
        return HistorySize.of(text.substring(0, Math.min(text.length(), 1 << 16)), text.length());
    }
}

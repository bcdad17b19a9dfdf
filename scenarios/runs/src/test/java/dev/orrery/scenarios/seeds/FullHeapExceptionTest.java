package dev.orrery.scenarios.seeds;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullHeapExceptionTest {
    @ParameterizedTest
    @CsvSource({"200, -Xmx4g", "4096, -Xmx8g", "5900, -Xmx12g"})
    void suggestedHeapIsLargerThanTheFullHeap(long megabytes, String option) {
        String message = FullHeapException.advice(megabytes << 20);
        assertTrue(message.contains(megabytes + " MB") && message.contains(option), message);
    }
}

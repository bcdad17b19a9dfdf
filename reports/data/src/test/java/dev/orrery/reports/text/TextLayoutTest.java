package dev.orrery.reports.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TextLayoutTest {

    @Test
    void longFieldIsBrokenBetweenWordsBelowItsValue() {
        assertEquals(
                List.of("  latency     p50 5ms  p99", "              158ms  max 1s"),
                TextLayout.fit("  latency     p50 5ms  p99 158ms  max 1s", 28));
    }

    @Test
    void commandsAndExcerptsOfFilesStayOneLine() {
        for (String line : List.of(
                "  reproduce   bin/orrery run raft-steady --seed 0x1",
                "  shrink      'my tools/orrery' shrink runs/raft-steady/0x1",
                "12 | workload: {name: register, clients: 8}")) {
            assertEquals(List.of(line), TextLayout.fit(line, 30));
        }
    }

    @Test
    void coloursHaveNoWidth() {
        String line = "  \u001b[32mok\u001b[0m  12 checks";
        assertEquals(List.of(line), TextLayout.fit(line, 15));
        assertEquals(List.of("  \u001b[32mok\u001b[0m  12", "      checks"), TextLayout.fit(line, 14));
    }

    @Test
    void wordThatFitsNowhereStaysInItsLine() {
        String line = "  report      runs/very-long-name/0x1/report.html";
        assertEquals(List.of(line), TextLayout.fit(line, 40));
    }
}

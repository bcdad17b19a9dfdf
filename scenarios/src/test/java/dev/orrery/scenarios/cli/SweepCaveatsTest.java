package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a sweep of two seeds says what its met thresholds do not cover, as a single run does. */
final class SweepCaveatsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"unavailable: '< 7s' | 4s | false", "failed: '< 90%' | 4s | true", "failed: '< 90%' | 1ms | false"
            })
    void metThresholdSuggestsAStricterOne(String threshold, String pause, boolean isSuggested, @TempDir Path directory)
            throws IOException {
        Path scenario = Files.writeString(directory.resolve("paused.yaml"), """
                name: paused
                system: {name: raft-kv, nodes: 3}
                duration: 8s
                warm-up: 1s
                workload: {name: register, clients: 4, rate: 10/s, timeout: 500ms}
                faults: [{pause: {target: {nodes: [n1, n2, n3]}}, at: 2s, for: %s}]
                thresholds: {%s}
                """.formatted(pause, threshold));

        String summary = orrery("sweep", scenario.toString(), "--seeds", "2", "--out", directory.toString())
                .out();

        assertTrue(summary.contains("2 run"), summary);
        assertEquals(isSuggested, summary.contains("'answered'"), summary);
    }
}

package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.ProjectFiles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlayCommandTest {
    @ParameterizedTest
    @CsvSource({"examples/services/checkout.yaml, services", "examples/latency/slow-server.yaml, load-balancer"})
    void scenarioThatNoBrowserCanRunIsRejected(String file, String system) {
        CommandLineRun.Outcome outcome =
                CommandLineRun.orrery("play", ProjectFiles.root().resolve(file).toString());

        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains("does not include " + system), outcome.err());
    }

    @ParameterizedTest
    @CsvSource({
        "play --url https://example.org, --url applies only to the site",
        "play raft-steady --out site --url https://example.org, --url applies only to the site",
        "play --out site --url example.org, is not a valid site URL",
        "play --out site --url https://example.org/?page=1, is not a valid site URL"
    })
    void urlThatCannotBeUsedIsAUsageError(String words, String message) {
        CommandLineRun.Outcome outcome = CommandLineRun.orrery(words.split(" ", -1));
        assertEquals(2, outcome.exitCode());
        assertTrue(outcome.err().contains(message), outcome.err());
    }
}

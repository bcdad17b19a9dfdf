package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrainSentenceTest {
    @Test
    void valueThatLooksLikeAnOperationIsNotRenumbered(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("queue.edn"), """
                {:process 0, :type :invoke, :f :enqueue, :value "a"}
                {:process 0, :type :ok, :f :enqueue, :value "a"}
                {:process 0, :type :invoke, :f :drain, :value nil}
                {:process 0, :type :ok, :f :drain, :value ["a" "job #77"]}
                """);

        Outcome check = orrery("check", file.toString(), "--level", "linearizable");

        assertEquals(1, check.exitCode(), check.err());
        assertTrue(check.out().contains("job #77"), check.out());
        assertTrue(check.out().contains("dequeue #1 "), check.out());
    }
}

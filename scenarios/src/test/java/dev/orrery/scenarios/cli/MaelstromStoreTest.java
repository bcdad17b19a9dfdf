package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code orrery check} on a store of Maelstrom. The histories were not recorded: they have the form that the source of its workloads gives them. */
final class MaelstromStoreTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo            | {:echo "Please echo 7" | {:echo "7"    | it returns Please echo 7
            unique-ids      | ["n1" 1]               | ["n0" 1]      | was generated
            broadcast       | [0 1]                  | [1]           | is missing 0
            g-set           | [0 1]                  | [1]           | is missing 0
            pn-counter      | :value 2               | :value 3      | can only be 2 or 4
            lin-kv          | [0 1]                  | [0 2]         | linearizable is violated
            txn-list-append | [[:r 9 [1]]]           | [[:r 9 [1 2]]] | G1a
            txn-rw-register | [[:r 9 1]]             | [[:r 9 nil]]  | realtime
            kafka           | "9" [1 2]              | "9" [0 2]     | offset 0
            """)
    void historyPassesUntilOneAnswerIsChanged(
            String workload, String right, String wrong, String text, @TempDir Path store) throws IOException {
        String history;
        try (InputStream in =
                getClass().getResourceAsStream("/dev/orrery/scenarios/history/maelstrom/" + workload + ".edn")) {
            history = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
        Path file = Files.createDirectory(store.resolve("latest")).resolve("history.edn");
        Files.writeString(file, history);
        Outcome passed = orrery("check", store.toString());
        assertEquals(0, passed.exitCode(), passed::toString);

        Files.writeString(file, history.replace(right, wrong));
        Outcome failed = orrery("check", store.toString());
        assertEquals(1, failed.exitCode(), failed::toString);
        assertTrue(failed.out().contains(text), failed::toString);
    }
}

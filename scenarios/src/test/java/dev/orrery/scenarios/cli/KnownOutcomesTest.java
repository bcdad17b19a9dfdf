package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs scenarios whose outcome follows from a paper or a product's documentation, with seed 1. In their file, {@code #has} and {@code #not}
 * precede the pattern of a line that the summary must or must not have.
 */
final class KnownOutcomesTest {

    static Stream<String> scenarios() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(KnownOutcomesTest.class.getResourceAsStream("known-outcomes.yaml"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("---\\R", -1));
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void summaryHasTheKnownOutcome(String scenario, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("known.yaml"), scenario + "name: known\nduration: 20s\nwarm-up: 2s\n");

        String summary = orrery("run", file.toString(), "--seed", "1", "-v", "--out", directory.toString())
                .out();

        scenario.lines()
                .filter(line -> line.matches("#(has|not) .*"))
                .forEach(line -> assertEquals(
                        line.startsWith("#has"),
                        summary.lines().anyMatch(printed -> printed.matches(line.substring("#has ".length()))),
                        line + "\n" + summary));
    }
}

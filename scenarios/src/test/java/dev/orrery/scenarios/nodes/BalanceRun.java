package dev.orrery.scenarios.nodes;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code balance} on a configuration, in which ~ is a line break and TILDE is a ~, and on the lines of a key file. */
record BalanceRun(Path directory, String configuration, List<String> keys) {
    Outcome outcome(String... options) throws IOException {
        Path nodes = Files.writeString(
                directory.resolve("nodes"), configuration.replace('~', '\n').replace("TILDE", "~") + "\n");
        Stream<String> words = Stream.of(
                "balance",
                "-n=@" + nodes,
                "-k=" + Files.write(directory.resolve("keys"), keys),
                "--out=" + directory.resolve("report"),
                "--no-ranking",
                "--no-charts",
                "--json");
        return orrery(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    JsonNode json(String... options) throws IOException {
        Outcome outcome = outcome(options);
        assertEquals(0, outcome.exitCode(), outcome.toString());
        return new JsonMapper().readTree(outcome.out());
    }

    static List<String> lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).toList();
    }
}

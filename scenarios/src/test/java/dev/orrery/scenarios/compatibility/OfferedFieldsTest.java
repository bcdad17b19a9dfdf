package dev.orrery.scenarios.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that each command still prints the JSON fields that the releases printed. Each paragraph of a release's list has a command, which runs
 * on the files that this release wrote, followed by the paths of its fields. From 0.6.0 on, a list has only the commands that are needed to
 * show the new fields, because the earlier lists cover the rest.
 */
@Tag("long")
@Tag("promises")
final class OfferedFieldsTest {
    static Stream<Arguments> commands() throws IOException {
        return Stream.of(
                        read("offered-fields.txt", "v1-4c7c561a"),
                        read("offered-fields-0.3.0.txt", "v1-bb514a2f"),
                        read("offered-fields-0.4.0.txt", "v1-82eb8785"),
                        read("offered-fields-0.5.0.txt", "v1-b2e9c141"),
                        read("offered-fields-0.6.0.txt", "v1-38689f0c"))
                .flatMap(commands -> commands);
    }

    /** Returns the release, the command and the remaining lines for each paragraph of a list. */
    static Stream<Arguments> read(String list, String release) throws IOException {
        try (InputStream file = Objects.requireNonNull(OfferedFieldsTest.class.getResourceAsStream(list))) {
            return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n", -1))
                    .map(paragraph -> paragraph.lines().toList())
                    .map(lines -> Arguments.of(release, lines.get(0), lines.subList(1, lines.size())));
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("commands")
    void commandPrintsItsReleasedFields(String release, String command, List<String> released, @TempDir Path directory)
            throws IOException {
        Outcome outcome = ReleasedFiles.copy(release, directory).run(command.split(" ", -1));
        assertFalse(released.isEmpty());
        Set<String> missing = new TreeSet<>(released);
        missing.removeAll(OfferedWordsTest.fields(JsonMapper.shared().readTree(outcome.out()), ""));
        assertEquals(Set.of(), missing, outcome::err);
    }
}

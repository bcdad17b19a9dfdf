package dev.orrery.scenarios.compatibility;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A copy of the files of a released version, with which commands run. */
record ReleasedFiles(Path folder) {
    private static final Pattern UNRECORDED = Pattern.compile("cannot replace (.*?): .* has no record");

    /** Copies the files of a version to a folder. */
    static ReleasedFiles copy(String version, Path folder) throws IOException {
        try {
            Path files = Path.of(Objects.requireNonNull(ReleasedFiles.class.getResource(version))
                    .toURI());
            try (Stream<Path> all = Files.walk(files)) {
                for (Path file : all.skip(1).toList()) {
                    Files.copy(file, folder.resolve(files.relativize(file).toString()));
                }
            }
            return new ReleasedFiles(folder);
        } catch (URISyntaxException impossible) {
            throw new IOException(impossible);
        }
    }

    Path path(String name) {
        return folder.resolve(name);
    }

    /** Asserts that a run's HTML report contains a string, and no notice about a file that it could not read. */
    void assertCompleteReport(String run, String shown) throws IOException {
        String report = Files.readString(path(run + "/report.html"));
        assertTrue(report.contains(shown), shown);
        assertFalse(
                report.matches("(?s).*(cannot be read|is corrupt|or corrupt after).*"),
                "the report omits a part of the run");
    }

    Outcome succeeds(String... words) {
        Outcome outcome = run(words);
        assertEquals(0, outcome.exitCode(), outcome::toString);
        return outcome;
    }

    /** Runs a command whose output exists. As its errors advise, this first deletes the files that the release wrote without a record. */
    Outcome replacing(String... words) {
        Outcome outcome = run(words);
        Matcher unrecorded = UNRECORDED.matcher(outcome.err());
        return unrecorded.find() && Path.of(unrecorded.group(1)).toFile().delete() ? replacing(words) : outcome;
    }

    /** Runs a command. Arguments that name one of the files, or a new one, become paths to it. */
    Outcome run(String... words) {
        List<String> paths = new ArrayList<>();
        for (String word : words) {
            boolean isPath = word.contains("/")
                    || (word.contains(".") && !word.contains("="))
                    || List.of("cases", "cut", "merged").contains(word);
            paths.add(
                    word.startsWith("@")
                            ? "@" + path(word.substring(1))
                            : isPath ? path(word).toString() : word);
        }
        return orrery(paths.toArray(String[]::new));
    }
}

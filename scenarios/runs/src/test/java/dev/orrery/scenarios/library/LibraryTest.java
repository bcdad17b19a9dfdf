package dev.orrery.scenarios.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class LibraryTest {

    private static final Path FOLDER = Path.of("../library");

    static List<String> names() {
        return Library.names();
    }

    @Test
    void indexNamesEveryFile() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            List<String> found = files.map(
                            file -> FOLDER.relativize(file).toString().replace('\\', '/'))
                    .filter(file -> file.endsWith(".yaml"))
                    .map(file -> file.substring(0, file.length() - ".yaml".length()))
                    .toList();
            Set<String> named = new TreeSet<>(Library.namesWithReal());
            Library.studies().forEach(study -> named.add("studies/" + study));
            assertEquals(new TreeSet<>(found), named);
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void bundledScenarioIsValidAndHasADescription(String name) throws IOException {
        Scenario scenario = read(name);
        assertEquals(name.substring(name.lastIndexOf('/') + 1), scenario.name());
        assertTrue(scenario.description().endsWith("."), scenario.description());
    }

    @ParameterizedTest
    @MethodSource("names")
    void bundledFileNamesItsSchema(String name) throws IOException {
        Path file = FOLDER.resolve(name + ".yaml");
        String header = Files.readAllLines(file).get(0);
        String mark = "# yaml-language-server: $schema=";
        assertTrue(header.startsWith(mark), header);
        Path folder = file.toAbsolutePath().getParent();
        assertNotNull(folder);
        assertTrue(Files.isRegularFile(folder.resolve(header.substring(mark.length()))), header);
    }

    @ParameterizedTest
    @MethodSource("names")
    void scenarioWithAPlantedBugNamesItsExpectedFailure(String name) throws IOException {
        boolean expectsFailure = read(name).expectedFailure().isPresent();
        if (name.startsWith("bugs/")) {
            assertTrue(expectsFailure, name);
        } else if (expectsFailure) {
            // Some scenarios show known weaknesses instead: of locks under certain faults, of Raft without certain
            // options, of a primary that confirms writes alone, and of a store in which clocks decide.
            assertTrue(name.matches("(locks|without|incidents)/.*|copies-lost-writes|cassandra-clock"), name);
        }
    }

    @Test
    @Tag("long")
    void encodingAndLineEndingsDoNotChangeAScenario() throws IOException {
        for (String name : names()) {
            String written = ScenarioWriter.write(read(name));
            String text;
            try (InputStream in = Library.open(name)) {
                text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            for (byte[] saved : List.of(
                    text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                    ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8),
                    ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE),
                    text.replace(": ", ":\t").getBytes(StandardCharsets.UTF_8))) {
                ScenarioReader.Reading reading = ScenarioReader.read(name, new ByteArrayInputStream(saved));
                assertEquals("", new ProblemReport(List.of(reading.source()), reading.problems()).text());
                assertEquals(written, ScenarioWriter.write(Objects.requireNonNull(reading.scenario())));
            }
        }
    }

    private static Scenario read(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            ScenarioReader.Reading reading = ScenarioReader.read(name, in);
            assertEquals("", new ProblemReport(List.of(reading.source()), reading.problems()).text());
            assertNotNull(reading.scenario());
            return reading.scenario();
        }
    }
}

package dev.orrery.scenarios.determinism;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.golden.GoldenFile;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the same scenario and seed give the same digest and the same bytes of the trace: after other runs, in
 * another process, on another Java version, and in another locale and time zone. By default, it runs a sample of the bundled scenarios.
 */
@Tag(GoldenFile.TAG)
@Tag("seeds")
@Tag("promises")
final class DeterminismTest {
    /** Runs that are repeated once more are those of one of this number of scenarios. */
    private static final int ONE_IN = 11;

    /** The recorded digests by scenario and seed, so that no change affects runs unnoticed. */
    private static final Path RECORD =
            Path.of("src/test/resources/dev/orrery/scenarios/determinism/golden-digests.txt");

    private static final boolean RUNS_ALL = Boolean.getBoolean("orrery.allSeeds") || GoldenFile.isRewriting();
    private static final List<String> SCENARIOS = RUNS_ALL ? Library.names() : some(Library.names());

    private static List<String> expected = List.of();
    private static Optional<Machine> elsewhere = Optional.empty();

    /** Runs the scenarios here. The whole library takes long, so it runs elsewhere at the same time. */
    @BeforeAll
    static void runScenarios() throws IOException {
        if (RUNS_ALL) {
            elsewhere = Optional.of(Machine.elsewhere(SCENARIOS));
        }
        expected = Fingerprints.of(SCENARIOS, false);
    }

    static List<String> some(List<String> scenarios) {
        return IntStream.range(0, scenarios.size())
                .filter(index -> index % ONE_IN == 0)
                .mapToObj(scenarios::get)
                .toList();
    }

    @Test
    void recordedRunsHaveDifferentDigests() {
        assertTrue(some(Library.names()).size() >= 12, () -> Library.names().toString());
        List<String> digests =
                expected.stream().map(line -> line.split(" ", -1)[2]).distinct().toList();
        assertEquals(3 * SCENARIOS.size(), digests.size());
    }

    /** Runs some scenarios in reverse order, as the other processes do with all. */
    @Test
    @Tag("slow")
    void earlierRunsInTheSameProcessDoNotChangeARun() {
        List<String> some = some(Library.names());
        assertEquals(of(some, expected), Fingerprints.of(some, true));
    }

    /** Returns the lines that belong to some scenarios. */
    private static List<String> of(List<String> scenarios, List<String> lines) {
        return lines.stream()
                .filter(line -> scenarios.contains(line.substring(0, line.indexOf(' '))))
                .toList();
    }

    @Test
    @Tag("slow")
    void runsAreEqualInAnotherJvmWithAnotherLocaleTimeZoneAndEncoding() throws Exception {
        Machine machine = elsewhere.isPresent() ? elsewhere.orElseThrow() : Machine.elsewhere(SCENARIOS);
        assertEquals(expected, machine.fingerprints());
    }

    @Test
    void digestsEqualTheRecordedOnes() throws IOException {
        List<String> digests = expected.stream()
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
        if (RUNS_ALL) {
            GoldenFile.assertContent(
                    RECORD, "# scenario, seed, digest of its compressed run\n" + String.join("\n", digests) + "\n");
        } else {
            assertEquals(of(SCENARIOS, Files.readAllLines(RECORD)), digests);
        }
    }

    /** Another virtual machine, which runs the scenarios in reverse order. */
    record Machine(Program.Started program) {
        /** Starts a JVM with other settings and the optimizing compiler. */
        static Machine elsewhere(List<String> scenarios) throws IOException {
            return start(
                    scenarios,
                    "-Duser.language=tr",
                    "-Duser.country=TR",
                    "-Duser.timezone=Asia/Kathmandu",
                    "-Dfile.encoding=UTF-16LE",
                    "-Dline.separator=\r\n");
        }

        static Machine start(List<String> scenarios, String... options) throws IOException {
            String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
            List<String> words =
                    new ArrayList<>(List.of(ProjectFiles.java().toString(), "-XX:+UseSerialGC", "-cp", classPath));
            words.addAll(List.of(options));
            words.add(Fingerprints.class.getName());
            words.addAll(scenarios);
            return new Machine(new Program(words, ProjectFiles.target(), Map.of()).start());
        }

        List<String> fingerprints() throws IOException, InterruptedException {
            Program.Outcome outcome = program.end();
            assertEquals(0, outcome.exitCode(), outcome::toString);
            return outcome.out().lines().toList();
        }
    }
}

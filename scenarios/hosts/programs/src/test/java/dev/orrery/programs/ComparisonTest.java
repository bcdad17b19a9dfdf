package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The programs of the package {@code comparison} print in a simulation what they print on the JDK. What JDK 25 prints is in {@code
 * src/comparison/jdk25.txt}. The differences that are accepted are in {@code differences.txt}, each with its reason.
 */
final class ComparisonTest {
    static final Path FOLDER = Path.of("src/comparison");

    /** Returns the lines of each program, by its name. */
    static Map<String, String> read(Path file) throws IOException {
        Map<String, String> programs = new LinkedHashMap<>();
        String name = "";
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(" ")) {
                programs.merge(name, line.strip() + "\n", String::concat);
            } else {
                name = line;
                programs.put(name, "");
            }
        }
        return programs;
    }

    /** Returns the lines that the JDK prints for each program. */
    static Map<String, String> recorded() throws IOException {
        return read(FOLDER.resolve("jdk25.txt"));
    }

    /** Compiles the programs, and returns the folder of their classes. */
    static Path compile() throws Exception {
        Processes.assumeLinux();
        Path classes = Files.createTempDirectory(Path.of("target"), "comparison");
        List<String> command = new ArrayList<>(List.of(
                Processes.tool("javac"),
                "-J-XX:+UseSerialGC",
                "-J-XX:TieredStopAtLevel=1",
                "-nowarn",
                "-Xlint:none",
                "-d",
                classes.toString()));
        try (Stream<Path> files = Files.walk(FOLDER)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(command::add);
        }
        Processes.run(command, /* minutes= */ 1);
        return classes;
    }

    /** Returns the lines that programs print in a simulation; of all programs if none is named. */
    static Map<String, String> simulate(Path classes, String... names) throws Exception {
        Path report = Files.createTempFile(Path.of("target"), "comparison", ".txt");
        List<String> arguments = new ArrayList<>(List.of(classes.toString(), report.toString()));
        arguments.addAll(List.of(names));
        Processes.simulate(
                SimulatedPrograms.class, classes.toString(), /* minutes= */ 5, arguments.toArray(String[]::new));
        return read(report);
    }

    /** Compares each fourth program, since all of them take half a minute. */
    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> someProgramsPrintInASimulationWhatTheyPrintOnTheJdk() throws Exception {
        List<String> names = List.copyOf(recorded().keySet());
        return compare(IntStream.range(0, names.size())
                .filter(index -> index % 4 == 0)
                .mapToObj(names::get)
                .toArray(String[]::new));
    }

    @TestFactory
    @Tag("long")
    @Tag("programs")
    List<DynamicTest> programsPrintInASimulationWhatTheyPrintOnTheJdk() throws Exception {
        return compare();
    }

    private static List<DynamicTest> compare(String... names) throws Exception {
        return compare(recorded(), simulate(compile(), names));
    }

    static List<DynamicTest> compare(Map<String, String> expected, Map<String, String> simulated) throws IOException {
        Map<String, String> accepted = read(FOLDER.resolve("differences.txt"));
        List<DynamicTest> tests = new ArrayList<>();
        simulated.forEach((name, lines) -> tests.add(DynamicTest.dynamicTest(name, () -> {
            if (name.startsWith("Repeated.")) {
                assertEquals(false, lines.contains("SECOND RUN"), lines);
            } else if (accepted.containsKey(name)) {
                assertNotEquals(
                        expected.get(name), lines, "there is no difference left: remove it from differences.txt");
            } else {
                assertEquals(expected.get(name), lines);
            }
        })));
        return tests;
    }
}

package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The JDK prints what {@link ComparisonTest} expects. */
@Tag("long")
@Tag("programs")
final class RecordedLinesTest {
    /** A program may be late on a busy machine, and then prints other lines. */
    private static final int MAX_TRIES = 10;

    @TestFactory
    List<DynamicTest> programsPrintTheirRecordedLinesOnTheJdk() throws Exception {
        Path classes = ComparisonTest.compile().toAbsolutePath();
        List<DynamicTest> tests = new ArrayList<>();
        ComparisonTest.recorded()
                .forEach((name, lines) -> tests.add(DynamicTest.dynamicTest(name, () -> {
                    // Which of two threads prints first is up to the machine.
                    List<String> expected = sorted(lines);
                    List<String> printed = List.of();
                    for (int tries = 0; tries < MAX_TRIES && !printed.equals(expected); tries++) {
                        printed = sorted(run(classes, name));
                    }
                    assertEquals(expected, printed);
                })));
        return tests;
    }

    private static List<String> sorted(String lines) {
        return lines.lines().sorted().toList();
    }

    private static String run(Path classes, String name) throws IOException, InterruptedException {
        int dot = name.indexOf('.');
        Path folder = Files.createTempDirectory(classes.getParent(), "folder");
        Path lines = Files.createTempFile(classes.getParent(), "lines", ".txt");
        // The programs measure real time while other modules are built, and mostly sleep: they go first.
        Process process = new ProcessBuilder(Processes.withNiceness(
                        -15,
                        Processes.tool("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        // As on a simulated machine.
                        "-XX:ActiveProcessorCount=4",
                        "-cp",
                        classes.toString(),
                        "comparison." + name.substring(0, dot),
                        name.substring(dot + 1)))
                .directory(folder.toFile())
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(lines.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.waitFor(1, TimeUnit.MINUTES);
        process.destroyForcibly();
        StringBuilder printed = new StringBuilder();
        Files.readAllLines(lines).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .forEach(line -> printed.append(line).append('\n'));
        return printed.toString();
    }
}

package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;

/** {@code run} and {@code sweep} with several scenarios. Runs use seed 1, and sweeps the seeds 0 and 1. */
final class SuiteTest {
    private static final String MET = "op-latency.p99: '< 1s'";
    private static final String MISSED = "op-latency.p99: '< 1ms'";

    @TempDir
    private Path directory = Path.of("");

    private Path scenario(String file, String name, String threshold) throws IOException {
        Path path = directory.resolve("ci").resolve(file);
        Files.createDirectories(path.resolveSibling(""));
        return Files.writeString(
                path,
                "name: " + name + "\nseed: 1\nsystem: {name: raft-kv, nodes: 3}\nduration: 2s\nwarm-up: 1s\n"
                        + "workload: {name: register, rate: 20/s}\nthresholds: {" + threshold + "}\n");
    }

    private Outcome execute(String command, String target) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(List.of(
                directory.resolve(target).toString(),
                "--out",
                directory.resolve("ci/runs").toString(),
                "--junit",
                directory.resolve("ci.xml").toString()));
        return CommandLineRun.orrery(words.toArray(String[]::new));
    }

    private Element junit() throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("ci.xml").toFile())
                .getDocumentElement();
    }

    private List<String> counts() throws Exception {
        return List.of(junit().getAttribute("tests"), junit().getAttribute("failures"), junit().getAttribute("errors"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep --seeds 2"})
    void goesOnAfterAFailureAndExitsWithTheWorstCode(String command) throws Exception {
        scenario("a.yaml", "untested", "op-latency.p99: {limit: '< 1s', during: faults}");
        scenario("b.yaml", "missed", MISSED);
        scenario("more/c.yml", "met", MET);
        Outcome outcome = execute(command, "ci");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertEquals(List.of("3", "1", "1"), counts());
        assertTrue(Files.readString(directory.resolve("ci/runs/index.html")).contains("missed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep --seeds 2"})
    void failureInTheJUnitFileHasItsValueAndACommandThatReproducesIt(String command) throws Exception {
        scenario("a.yaml", "missed", MISSED);
        execute(command, "ci");
        Element failure = (Element) junit().getElementsByTagName("failure").item(0);
        assertTrue(
                failure.getAttribute("message").matches(".*op-latency.p99 is [0-9.]+ms.*"),
                failure.getAttribute("message"));
        String text = failure.getTextContent().strip();
        String seed = text.substring(text.lastIndexOf(' ') + 1);
        assertTrue(text.contains("a.yaml"), text);
        assertEquals(1, execute("run --seed " + seed, "ci/a.yaml").exitCode());
        assertEquals(List.of("1", "1", "0"), counts());
    }

    @Test
    void earlierRunsInTheDirectoryAreNoScenarios() throws Exception {
        scenario("a.yaml", "met", MET);
        execute("run", "ci");
        assertEquals(0, execute("run", "ci").exitCode());
        assertEquals(List.of("1", "0", "0"), counts());
    }

    @ParameterizedTest
    @CsvSource({"run, other, 'p99: fast'", "sweep, other, 'p99: fast'", "run, met, 'answered: \"> 1%\"'"})
    void invalidFileOrRepeatedNameIsReportedBeforeAnythingRuns(String command, String name, String threshold)
            throws Exception {
        scenario("a.yaml", "met", MET);
        scenario("b.yaml", name, threshold);
        Outcome outcome = execute(command, "ci");
        assertTrue(outcome.exitCode() == 2 && outcome.err().contains("b.yaml"), outcome::toString);
        assertFalse(Files.exists(directory.resolve("ci/runs")));
        assertEquals(1, junit().getElementsByTagName("error").getLength());
    }

    @Test
    void emptyDirectoryDoesNotPass() throws IOException {
        Files.createDirectory(directory.resolve("ci"));
        assertEquals(2, execute("run", "ci").exitCode());
    }

    @Test
    void sweepHasNoMoreThreadsThanRuns() throws IOException {
        scenario("a.yaml", "met", MET);
        Outcome outcome = execute("sweep --seeds 2 --jobs 8", "ci/a.yaml");
        assertTrue(outcome.err().contains(" 2 threads"), outcome::toString);
    }
}

package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class SweepCommandTest {
    private static final String FORGETFUL = """
            name: forgetful
            system: {name: notebook, nodes: 3, options: {durable: false}}
            duration: 1s
            workload: {name: register, clients: 2, rate: 50/s, keys: {count: 64}, mix: {read: 98, write: 2}}
            faults:
              - kill: {target: {nodes: [n1]}, restart-after: 50ms}
                every: 600ms..900ms
            goals: [opened]
            """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void writeScenario() throws IOException {
        write(FORGETFUL);
    }

    private void write(String text) throws IOException {
        Files.writeString(folder.resolve("s.yaml"), text);
    }

    @Test
    void failuresAreGroupedBySignature() {
        Outcome outcome = sweep("--seeds", "20");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        List<String> lines = outcome.out().lines().toList();
        assertEquals("forgetful  notebook, 3 nodes, 2 clients, 1s, seeds 0x0..0x13", lines.get(0));

        assertTrue(outcome.out().contains(" no-page-lost  "), outcome::out);
        assertTrue(outcome.out().contains("\n  goals       opened "), outcome::out);
        assertFalse(outcome.out().contains("\n  estimate "), outcome::out);
        assertTrue(sweep("--seeds", "20", "-v").out().contains("\n  estimate "));
        assertTrue(outcome.out().contains("\nFAILED  "), outcome::out);
        assertTrue(outcome.out().contains("  reproduce   orrery run " + folder.resolve("s.yaml") + " --seed 0x"));
    }

    @Test
    void onlyAFaultThatTakesPlaceInNoSeedIsInconclusive() throws IOException {
        // The loss hits a message in some of these seeds.
        write("""
                name: idle-faults
                system: {name: raft-kv, nodes: 3}
                duration: 2s
                workload: {name: register, rate: 10/s}
                faults:
                  - {loss: {percent: 5%}, at: 1s, for: 100ms}
                  - {timeout: {target: {nodes: [n1]}, timer: lease}, at: 1s}
                """);
        Outcome outcome = sweep("--seeds", "10");
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("timeout at 1s (faults.1)"), outcome::out);
        assertFalse(outcome.out().contains("(faults.0)"), outcome::out);
    }

    @Test
    void sweepWithoutCompletedOperationsIsInconclusive() throws IOException {
        write(brittle("silent"));
        Outcome outcome = sweep("--seeds", "10");
        assertEquals(3, outcome.exitCode(), outcome::toString);
        assertFalse(outcome.out().contains("with 95% confidence"), outcome::out);
        assertTrue(outcome.out().contains("  reproduce   orrery run "), outcome::out);
    }

    @Test
    void exceptionIsShownInTheSummary() throws IOException {
        write(brittle("throw"));
        String out = sweep("--seeds", "3").words();
        assertTrue(
                out.contains(
                        " 0x0: n1 threw an exception while handling message Ask[number=4]: java.lang.IllegalStateException: asked too often"),
                out);
    }

    private static String brittle(String flaw) {
        return """
                name: brittle
                system: {name: brittle, nodes: 3, options: {flaw: %s}}
                duration: 200ms
                workload: {name: register, clients: 1, rate: 100/s, mix: {read: 1}}
                """.formatted(flaw);
    }

    @Test
    void outputDoesNotDependOnTheNumberOfThreads() {
        assertEquals(
                sweep("--seeds", "20", "--jobs", "1").out(),
                sweep("--seeds", "20", "--jobs", "3").out());
    }

    @Test
    void progressGoesToStandardError() {
        Outcome outcome = sweep("--seeds", "20");
        assertTrue(outcome.err().contains("20 seeds in "), outcome::err);
        assertEquals("", sweep("--seeds", "20", "--quiet").err());
    }

    @Test
    void failuresHaveFoldersThatReplay() throws IOException {
        Outcome outcome = sweep("--seeds", "20", "-v");
        List<Path> runs = runs();
        assertFalse(runs.isEmpty());
        assertTrue(runs.size() <= 3, runs::toString);
        for (Path run : runs) {
            assertTrue(outcome.out().contains(run.toString()), outcome::out);
            assertEquals(0, orrery("replay", run.toString()).exitCode());
        }
    }

    @Test
    void jsonContainsSummaryAndSpeed() throws IOException {
        JsonNode json = json(sweep("--seeds", "20", "--json").out());
        assertEquals(20, json.get("seeds").asLong());
        assertEquals(
                20,
                json.get("passed").asLong()
                        + json.get("failed").asLong()
                        + json.get("inconclusive").asLong());
        JsonNode signature = json.get("signatures").get(0);
        assertEquals("no-page-lost", signature.get("check").asString());
        assertEquals(json.get("failed").asLong(), signature.get("count").asLong());
        assertTrue(signature.get("smallestSeed").asString().startsWith("0x"));
        assertTrue(json.get("goals").get("opened").asLong() >= 20);
        assertTrue(json.get("seedsPerSecond").asDouble() > 0);
        JsonNode kept = json(Files.readString(summary()));
        assertFalse(kept.has("seedsPerSecond"));
        assertEquals(json.get("signatures"), kept.get("signatures"));
    }

    @Test
    @Tag("slow")
    void huntFindsABugThatTheScenarioNeverShows() throws IOException {
        write("""
                name: quiet
                system: {name: notebook, nodes: 3, options: {durable: false}}
                duration: 2s
                workload: {name: register, clients: 2, rate: 50/s, keys: {count: 8}, mix: {read: 50, write: 50}}
                """);
        assertEquals(0, sweep("--seeds", "10").exitCode());
        Outcome found = sweep("--seeds", "100", "--hunt", "--fail-fast");
        assertEquals(1, found.exitCode(), found::toString);
        String saved = found.out()
                .lines()
                .filter(line -> line.startsWith("  case "))
                .findFirst()
                .orElseThrow()
                .replaceFirst("  case *", "");
        assertFalse(Files.readString(Path.of(saved)).contains("hunt"));
        assertEquals(
                1,
                orrery("run", saved, "--out", folder.resolve("again").toString())
                        .exitCode());
    }

    @Test
    void expectedFailureIsASuccess() throws IOException {
        write(FORGETFUL + "expect: no-page-lost\n");
        Outcome outcome = sweep("--seeds", "20");
        assertEquals(0, outcome.exitCode(), outcome::toString);

        assertTrue(outcome.out().contains("\nEXPECTED FAILURE  no-page-lost failed in "), outcome::out);
    }

    @Test
    void operationsThatNeverSucceededAreNamedThoughAllSeedsPass() throws IOException {
        write("""
                name: never-written
                system: {name: raft-kv, nodes: 3}
                duration: 2s
                workload: {name: register, clients: 2, rate: 20/s, mix: {read: 1, cas: 1}}
                """);
        Outcome outcome = sweep("--seeds", "2");
        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("\n  operations  never successful: cas of raft-kv\n"), outcome::out);
    }

    @Test
    void sweepResumesOnlyItsOwnState() throws IOException {
        assertEquals(1, sweep("--seeds", "20", "--quiet", "--fail-fast").exitCode());
        String cut = Files.readString(summary());
        String resumed = sweep("--seeds", "20", "--quiet", "--resume").out();
        String summary = Files.readString(summary());
        assertFalse(summary.equals(cut));
        assertEquals(resumed, sweep("--seeds", "20", "--quiet").out());
        assertEquals(summary, Files.readString(summary()));

        write(FORGETFUL.replace("98", "97"));
        Outcome other = sweep("--seeds", "20", "--resume");
        assertEquals(2, other.exitCode());
        assertTrue(other.err().contains("part.json: the scenario or a data file has changed"), other::err);
    }

    @Test
    void shorterSweepLeavesTheResultsOfALongerOne() throws IOException {
        sweep("--seeds", "20", "--quiet");
        String summary = Files.readString(summary());
        Outcome shorter = sweep("--seeds", "20", "--fail-fast");
        assertTrue(
                shorter.err().contains("still covers the first 20 seeds; use --resume to continue from there"),
                shorter::err);
        assertEquals(summary, Files.readString(summary()));
    }

    @Test
    void sweepNamesAnEarlierOneThatCanBeResumed() {
        sweep("--seeds", "20", "--quiet", "--fail-fast");
        Outcome again = sweep("--seeds", "20");
        assertTrue(again.err().contains("of these 20 seeds; use --resume to continue it"), again::err);
    }

    @Test
    void failFastStopsAtTheFirstFailure() {
        Outcome outcome = sweep("--seeds", "20", "--fail-fast");
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertTrue(
                outcome.out().matches("(?s).*\nFAILED  1 of \\d+ seeds? failed; stopped at the first failure\n.*"),
                outcome::out);
    }

    @Test
    @Tag("slow")
    void mergedPartsEqualTheWholeSweep() throws IOException {
        sweep("--seeds", "20");
        String whole = Files.readString(summary());
        Files.delete(summary());
        List<String> words = new ArrayList<>(List.of("sweep", "merge", "--out", out()));
        for (int part = 1; part <= 3; part++) {
            sweep("--seeds", "20", "--shard", part + "/3");
            words.add(summary().resolveSibling("part-" + part + "-of-3.json").toString());
        }
        Outcome outcome = orrery(words.toArray(String[]::new));
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertEquals(whole, Files.readString(summary()));

        words.remove(5);
        Outcome lost = orrery(words.toArray(String[]::new));
        assertEquals(2, lost.exitCode());
        assertTrue(lost.err().contains("seeds are missing: 0x7..0xD; no part contains them"), lost::err);
    }

    @Test
    void junitReportIsWritten() throws Exception {
        Path file = folder.resolve("junit.xml");
        sweep("--seeds", "20", "--junit", file.toString());
        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(Files.readString(file))))
                .getDocumentElement();
        assertEquals("testsuite", suite.getTagName());
        assertEquals("1", suite.getAttribute("failures"));
        assertEquals(
                suite.getAttribute("tests"),
                Integer.toString(suite.getElementsByTagName("testcase").getLength()));
        assertEquals(1, suite.getElementsByTagName("failure").getLength());
        assertTrue(suite.getElementsByTagName("failure")
                .item(0)
                .getTextContent()
                .contains("orrery run " + folder.resolve("s.yaml") + " --seed 0x"));
    }

    @Test
    void invalidJunitPathIsRejectedBeforeTheSweep() {
        Outcome outcome = sweep(
                "--seeds", "3", "--junit", folder.resolve("s.yaml/junit.xml").toString());
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertEquals("", outcome.out());
    }

    @Test
    void unwritableJunitReportKeepsTheOutput() {
        assumeTrue(Files.exists(Path.of("/dev/full")), "this system has no /dev/full");
        Outcome outcome = sweep("--seeds", "3", "--junit", "/dev/full");
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().contains("sweep"), outcome::toString);
    }

    @Test
    void fullHeapEndsTheSweepWithoutAVerdict() throws IOException {
        write(FORGETFUL + "checks: [tricky-memory]\n");
        Outcome outcome = sweep("--seeds", "1");
        assertEquals(70, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("JAVA_TOOL_OPTIONS=-Xmx"), outcome::toString);
    }

    @Test
    void crashedRunIsNotShrunk() throws IOException {
        write(FORGETFUL + "checks: [tricky-error]\n");
        String cases = folder.resolve("cases").toString();
        Outcome outcome = sweep("--seeds", "3", "--save-failures", cases);
        assertEquals(1, outcome.exitCode(), outcome::toString);
        assertFalse(Files.exists(Path.of(cases)));
    }

    @Test
    void usageErrorsAreReportedBeforeAnyRun() {
        assertMistake("missing required parameter: SCENARIO", "sweep");
        assertMistake("'many' is not a number or range of seeds", "sweep", "raft-nemesis", "--seeds", "many");
        assertMistake("part 5/4 does not exist", "sweep", "raft-nemesis", "--shard", "5/4");
        assertMistake(
                "3 seeds cannot be divided into 4 parts", "sweep", "raft-nemesis", "--seeds", "3", "--shard", "1/4");
        assertMistake("--jobs must be at least 1, not 0", "sweep", "raft-nemesis", "--jobs", "0");
        assertMistake("cannot be combined", "sweep", "raft-nemesis", "--fail-fast", "--keep-going");
        assertMistake(
                "no such file", "sweep", "merge", folder.resolve("none.json").toString());
        assertMistake(
                "it is truncated or not JSON",
                "sweep",
                "merge",
                folder.resolve("s.yaml").toString());
    }

    private static void assertMistake(String message, String... words) {
        Outcome outcome = orrery(words);
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains(message), outcome::err);
        assertEquals("", outcome.out());
    }

    private Outcome sweep(String... options) {
        List<String> words =
                new ArrayList<>(List.of("sweep", folder.resolve("s.yaml").toString(), "--out", out()));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new));
    }

    private String out() {
        return folder.resolve("runs").toString();
    }

    private Path summary() {
        return folder.resolve("runs/forgetful/sweep/0x0..0x13/summary.json");
    }

    private List<Path> runs() throws IOException {
        try (Stream<Path> inside = Files.list(folder.resolve("runs/forgetful"))) {
            return inside.filter(path -> path.getFileName().toString().startsWith("0x"))
                    .toList();
        }
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}

package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that pages hide replayed keys and keep everything else, and that their commands work. {@link PlantedTokenTest} searches all other output. */
@Tag("slow")
final class PrivateInputTest {
    private static final String CANARY = "canary";
    private static final String SET = " --set test.environment.TOKEN=canary-4711";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void environmentValuesStayPrivateAndCommandsStillWork() throws IOException {
        ServicesTest.requireNativePrograms();
        Files.writeString(folder.resolve("own.yaml"), """
        name: own
        duration: 2s
        faults: [{kill: api, at: 500ms, for: 500ms}, {delay: {by: 1ms}, at: 0s, for: 2s}]
        services:
          api: {command: 'while sleep 0.3; do echo key $KEY; done', mount: [], environment: [KEY=canary<&>key]}
        test: {run: 'sleep 0.7; echo $TOKEN; sleep 1', verify: 'echo token $TOKEN; test -z "$TOKEN"', mount: []}
        """);
        orrery(1, "run ~/own.yaml --seed 1 --charts --out ~/out" + SET);
        orrery(1, "sweep ~/own.yaml --seeds 1 --junit ~/sweep.xml --save-failures ~/cases --out ~/out" + SET);
        orrery(1, "replay ~/cases --junit ~/replay.xml");
        orrery(1, "sweep merge " + files(".*/part.json").get(0) + " --out ~/merged");
        orrery(1, "compare ~/own.yaml --seeds 1 --out ~/out" + SET);
        orrery(0, "report ~/out");
        assertNoCanary();
        List<Path> sweeps = files(".*/sweep/.*html");
        // Only the original sweep has run directories to link to.
        String link = "<p>[^<]*<a href=\"../../0x0/report.html#[^\"]*\">0x0</a></p><p class=\"note\">[^<]*</p>\n";
        assertEquals(
                Files.readString(sweeps.get(0)).replaceFirst(link, ""),
                Files.readString(sweeps.get(1)).replaceFirst(link, ""));
        for (Path page : files(".*/out/.*report.html")) {
            Matcher command = Pattern.compile("\"command\">orrery ((run|compare|sweep) [^<]*)")
                    .matcher(Files.readString(page));
            assertTrue(command.find(), page::toString);
            do {
                // The test fails only with the hidden value.
                orrery(1, command.group(1).replace("&#39;", "") + " --out ~/again");
            } while (command.find());
        }
    }

    /** Every word of the page becomes a private value. The programs print none of them, so only the scenario may change. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void valuesThatNoProgramPrintsLeaveThePageUnchanged(int status) throws IOException {
        ServicesTest.requireNativePrograms();
        String scenario = """
        name: checkout
        duration: 2s
        faults: [{kill: {node: worker-1, restart-after: 200ms}, at: 1s}, {pause: {target: worker-2}, at: 1s, for: 500ms}]
        services: {worker: {command: sleep 1000, replicas: 2, mount: [], environment: [A=1]}}
        test: {run: 'sleep 2; echo bye; exit %d', mount: []}
        """.formatted(status);
        Files.writeString(folder.resolve("own.yaml"), scenario);
        orrery(status, "run ~/own.yaml --seed 1 --trace --out ~/out");
        Path run = folder.resolve("out/checkout/0x1");
        String before = Files.readString(run.resolve("report.html"));
        String words = Pattern.compile("worker-\\d|[A-Z]?[a-z]{6,}")
                .matcher(before)
                .results()
                .map(word -> "A=" + word.group())
                .distinct()
                .collect(Collectors.joining(", "));
        Path stored = run.resolve("scenario.yaml");
        Files.writeString(stored, Files.readString(stored).replace("A=1", words));

        orrery(0, "report ~/out/checkout/0x1");

        String after = Files.readString(run.resolve("report.html"));
        assertNotEquals(before, after);
        assertIterableEquals(
                before.lines().toList(), after.replace(", A=hidden", "").lines().toList());
    }

    @Test
    void replayedUrlsStayPrivate() throws IOException {
        Files.writeString(
                folder.resolve("log.csv"),
                "at_ms,work_ms,key\n0,5,/a?token=canary\n9,5,/b;id=canary\n20,5,/reset/canary\n");
        for (String source : List.of("arrivals", "keys")) {
            Files.writeString(
                    folder.resolve("own.yaml"),
                    "{name: " + source
                            + ", duration: 1s, system: {name: load-balancer, options: {policy: hash}}, workload: {name: requests, "
                            + source + ": {file: log.csv}}}");
            orrery(0, "run ~/own.yaml --seed 1 --trace --out ~/out");
        }
        assertNoCanary();
    }

    private void orrery(int exitCode, String command) {
        CommandLineRun.Outcome outcome =
                CommandLineRun.orrery(command.replace("~/", folder + "/").split(" ", -1));
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().replace('\\', '/').matches(pattern))
                    .toList();
        }
    }

    private void assertNoCanary() throws IOException {
        assertTrue(Files.readString(files(".*/trace.jsonl").get(0)).contains(CANARY));
        assertEquals(List.of(), files(".*" + CANARY + ".*"));
        for (Path file : files(".*(html|xml|svg|charts/.*csv)")) {
            StringBuilder text = new StringBuilder(Files.readString(file));
            for (Matcher block = Pattern.compile("class=\"trace\">([^<]+)").matcher(text.toString()); block.find(); ) {
                try (GZIPInputStream events = new GZIPInputStream(
                        new ByteArrayInputStream(Base64.getDecoder().decode(block.group(1))))) {
                    text.append(new String(events.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            assertEquals(
                    List.of(),
                    text.toString()
                            .lines()
                            .filter(line -> line.contains(CANARY))
                            .toList(),
                    file::toString);
        }
    }
}

package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What sweeps and replays say about services. */
@Tag("slow")
final class ServiceMessagesTest extends ServiceRuns {
    private String sweep(int exitCode, String services, String... options) throws Exception {
        Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, duration: 2s, test: sleep 2, services: {" + services + "}}");
        return orrery(
                exitCode,
                Stream.concat(
                                Stream.of("sweep", file("own.yaml"), "--seeds=2", "--out", file("out")),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void failedStartShowsItsCauseWithoutPrivateValues() throws Exception {
        String output = sweep(
                3,
                "api: {command: 'cat orders.conf || { echo stopping; echo done; exit 1; }', environment: {QUEUE: orders}, ready: {port: 80}}");
        assertTrue(output.contains("cat: ${QUEUE}.conf: No such file"), output);
        for (String name : List.of("summary.json", "report.html")) {
            assertFalse(
                    Files.readString(directory.resolve("out/own/sweep/0x0..0x1/" + name))
                            .contains("orders"),
                    name);
        }
    }

    @Test
    void coverageGapsNameNoClient() throws Exception {
        assertFalse(sweep(0, "s: {command: sleep 999}", "--coverage").contains("c1"));
    }

    @Test
    void movedCaseSaysWhyItDiffers() throws Exception {
        run(1, "s: {command: 'for i in $(seq ${#PWD}); do sleep 0.01; done; sleep 999'}", "run: sleep 2; false", "");
        orrery(0, "shrink", file("out/own/0x1"), "--out", file("case.yaml"));
        Path moved = Files.createDirectory(directory.resolve("copy")).resolve("case.yaml");
        Files.copy(directory.resolve("case.yaml"), moved);

        assertFalse(orrery(1, "replay", file("case.yaml")).contains("another directory"));
        assertTrue(orrery(1, "replay", moved.toString()).contains("another directory"));
    }
}

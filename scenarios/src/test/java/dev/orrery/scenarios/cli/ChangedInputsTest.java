package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The results of an earlier program never count for a changed program. */
@Tag("slow")
final class ChangedInputsTest extends ServiceRuns {
    private static final String SWEEP = "out/own/sweep/0x0..0x1/";

    @BeforeEach
    void writeAPassingTest() throws IOException {
        Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, duration: 1s, services: {idle: {command: sleep 99}}, test: {run: sh test.sh}}");
        Files.writeString(directory.resolve("test.sh"), "exit 0");
    }

    private void breakTheTest() throws IOException {
        Files.writeString(directory.resolve("test.sh"), "exit 1");
    }

    private void command(int exitCode, String words) {
        orrery(
                exitCode,
                Stream.concat(
                                Stream.of(words.split(" ", -1)),
                                Stream.of(file("own.yaml"), "--seeds", "2", "--out", file("out")))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep", "compare --set duration=2s"})
    void resumingNeedsTheSameProgram(String command) throws IOException {
        command(0, command);
        command(0, command + " --resume");
        breakTheTest();

        command(2, command + " --resume");
    }

    @Test
    void mergingNeedsTheSameProgram() throws IOException {
        String[] merge = {
            "sweep", "merge", file(SWEEP + "part-1-of-2.json"), file(SWEEP + "part-2-of-2.json"), "--out", file("out")
        };
        command(0, "sweep --shard 1/2");
        command(0, "sweep --shard 2/2");
        orrery(0, merge);
        breakTheTest();
        command(1, "sweep --shard 2/2");

        orrery(2, merge);
    }

    @Test
    void shorterFailedSweepReplacesAPass() throws IOException {
        command(0, "sweep");
        breakTheTest();
        command(1, "sweep --fail-fast");

        assertEquals(
                "fail",
                new JsonMapper()
                        .readTree(directory.resolve(SWEEP + "summary.json"))
                        .path("verdict")
                        .asString());
    }

    @Test
    void junitReportIsNoInput() {
        String[] sweep = {
            "sweep", file("own.yaml"), "--seeds", "1", "--resume", "--junit", file("junit.xml"), "--out", file("out")
        };
        orrery(0, sweep);

        orrery(0, sweep);
    }
}

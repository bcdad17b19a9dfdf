package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the inputs that only some operating systems accept. */
final class OtherPlatformsTest {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run ~/own.yaml", "sweep ~/own.yaml --seeds 2", "shrink ~/own.yaml --seed 1",
                        "compare ~/own.yaml --set duration=2s --seeds 2",
                "run real/etcd-nemesis", "run real/sentinel-lock", "run real/services",
                        "sweep real/cluster-reshard --seeds 2",
                "maelstrom -w echo --bin ~/node.py"
            })
    void commandNamesThePlatformBeforeItLooksForPrograms(String command) throws IOException {
        Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, duration: 1s, services: {a: {command: not-installed}}, test: {run: not-installed}}");
        Files.writeString(directory.resolve("node.py"), "#!/not/installed\n");
        // Static fields must see the real platform.
        orrery("run raft-steady --seed 1 --set duration=1s --out ~/first");
        String real = System.setProperty("os.name", "Mac OS X");
        try {
            Outcome outcome = orrery(command + " --out ~/out");
            assertEquals(2, outcome.exitCode(), outcome::toString);
            assertTrue(outcome.err().contains("Mac OS X"), outcome::toString);
        } finally {
            System.setProperty("os.name", real);
        }
    }

    /** No platform allows the character NUL in a path. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run %",
                "sweep %",
                "replay %",
                "shrink %",
                "explain %",
                "report %",
                "view %",
                "check %",
                "validate %",
                "new %",
                "compare % %",
                "diff % %",
                "balance --nodes @%",
                "balance --nodes a,b --keys %",
                "run raft-steady --out %",
                "export raft-steady --seed 1 --to csv -o %"
            })
    void invalidPathIsAUsageError(String command) {
        Outcome outcome = orrery(command.replace("%", "a\0b"));
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertFalse(outcome.err().contains("Exception"), outcome::toString);
    }

    @Test
    @Tag("slow")
    @Tag("platform")
    void runReplaysAfterACheckoutWithWindowsLineEnds() throws IOException {
        orrery("run raft-steady --seed 1 --trace --out ~/out");
        for (String name : List.of("trace.jsonl", "history.edn", "result.json", "scenario.yaml")) {
            Path file = directory.resolve("out/raft-steady/0x1").resolve(name);
            Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
        }
        Outcome replay = orrery("replay ~/out/raft-steady/0x1");
        assertEquals(0, replay.exitCode(), replay::toString);
        assertEquals("", replay.err());
    }

    private Outcome orrery(String command) {
        return CommandLineRun.orrery(Stream.of(command.split(" ", -1))
                .map(word -> word.replace("~/", directory + "/"))
                .toArray(String[]::new));
    }
}
